package io.skep.provision.ssh.transport;

import java.io.IOException;

/** The connection broke while a command was running: whether it was carried out is unknown. Never leaves this package. */
public final class LinkLostException extends IOException {
    private static final long serialVersionUID = 1L;

    public LinkLostException(String message, Throwable cause) {
        super(message, cause);
    }

    public LinkLostException(String message) {
        super(message);
    }
}
