package io.skep.provision.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.direct.Session.Subsystem;
import net.schmizz.sshj.sftp.SFTPClient;
import net.schmizz.sshj.sftp.SFTPEngine;

/** An SFTP session that skips what the login shell prints: sshd starts sftp-server through that shell. */
final class SftpSession extends SFTPEngine {

    private SftpSession(SSHClient client) throws IOException {
        super(client);
    }

    static SFTPClient open(SSHClient client) throws IOException {
        return new SFTPClient(new SftpSession(client).init());
    }

    /**
     * Wraps the subsystem to filter its input. SSHJ gets its input stream from here, once, and offers no other hook.
     */
    @Override
    public Subsystem getSubsystem() {
        return (Subsystem) Proxy.newProxyInstance(
                Subsystem.class.getClassLoader(),
                new Class<?>[] {Subsystem.class},
                (_, method, arguments) -> method.getName().equals("getInputStream")
                        ? new TextSkippingInput(sub.getInputStream())
                        : method.invoke(sub, arguments));
    }

    /** Skips to the first zero byte. Text contains none, and the length field of the first packet starts with one. */
    static final class TextSkippingInput extends ChannelInput {
        private boolean started;

        TextSkippingInput(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            int next = super.read();
            while (!started && next > 0) {
                next = super.read();
            }
            started = true;
            return next;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (started || length == 0) {
                return super.read(bytes, offset, length);
            }
            int first = read();
            bytes[offset] = (byte) first;
            return first < 0 ? -1 : 1;
        }
    }
}
