package io.skep.provision.ssh.transport;

import java.io.IOException;

/**
 * Thrown when the connection breaks while a command is running, so that its outcome is unknown. Never escapes the SSH
 * packages.
 */
public final class LinkLostException extends IOException {
    private static final long serialVersionUID = 1L;

    public LinkLostException(String message, Throwable cause) {
        super(message, cause);
    }

    public LinkLostException(String message) {
        super(message);
    }
}
