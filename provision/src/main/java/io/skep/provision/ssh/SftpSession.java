package io.skep.provision.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.direct.Session.Subsystem;
import net.schmizz.sshj.sftp.PacketType;
import net.schmizz.sshj.sftp.Response;
import net.schmizz.sshj.sftp.SFTPClient;
import net.schmizz.sshj.sftp.SFTPEngine;

/**
 * An SFTP session that ignores any text that the login shell prints at startup. Such text would corrupt the protocol,
 * because sshd starts sftp-server through that shell.
 */
final class SftpSession extends SFTPEngine {

    /** The size of write that every server accepts. */
    private static final int PORTABLE_WRITE_BYTES = 32 * 1024;

    private static final int MAX_WRITE_BYTES = 256 * 1024;

    private SftpSession(SSHClient client) throws IOException {
        super(client);
    }

    static SFTPClient open(SSHClient client) throws IOException {
        return new SFTPClient(new SftpSession(client).init());
    }

    /** Returns the largest write that the server accepts (section 4.8 of OpenSSH's PROTOCOL file). A larger one may never be answered. */
    static int maxWriteBytes(SFTPEngine session) throws IOException {
        if (!session.supportsServerExtension("limits", "openssh.com")) {
            return PORTABLE_WRITE_BYTES;
        }
        Response limits = session.request(session.newExtendedRequest("limits@openssh.com"))
                .retrieve(session.getTimeoutMs(), TimeUnit.MILLISECONDS);
        if (limits.getType() != PacketType.EXTENDED_REPLY) {
            return PORTABLE_WRITE_BYTES;
        }
        limits.readUInt64(); // the longest packet
        limits.readUInt64(); // the longest read
        long longestWrite = limits.readUInt64();
        return longestWrite == 0 ? PORTABLE_WRITE_BYTES : Math.clamp(longestWrite, 1, MAX_WRITE_BYTES);
    }

    /**
     * Returns the subsystem wrapped in a proxy that filters its input. SSHJ calls this once to get the input stream,
     * and offers no other way to replace it.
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

    /**
     * Discards input before the first zero byte. The shell's text contains no zero bytes, whereas the first SFTP packet
     * starts with one, as part of its length field.
     */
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
