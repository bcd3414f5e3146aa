package io.skep.provision.ssh;

import io.skep.provision.ssh.transport.SshLink;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import net.schmizz.sshj.sftp.FileAttributes;
import net.schmizz.sshj.sftp.FileMode;
import net.schmizz.sshj.sftp.OpenMode;
import net.schmizz.sshj.sftp.RemoteFile;
import net.schmizz.sshj.sftp.RemoteResourceInfo;
import net.schmizz.sshj.sftp.Response.StatusCode;
import net.schmizz.sshj.sftp.SFTPClient;
import net.schmizz.sshj.sftp.SFTPException;

/**
 * Accesses a host's files over SFTP (draft-ietf-secsh-filexfer-02) with the login user's permissions. Created by {@link
 * SshConnections#files}.
 */
public final class HostFiles implements FileTree, AutoCloseable {

    /** The number of requests in flight at once. */
    private static final int MAX_PENDING_REQUESTS = 16;

    private final String host;
    private final SshLink link;
    private final SFTPClient client;
    private final int maxWriteBytes;

    HostFiles(String host, SshLink link, SFTPClient client) throws IOException {
        this.host = host;
        this.link = link;
        this.client = client;
        this.maxWriteBytes = SftpSession.maxWriteBytes(client.getSFTPEngine());
    }

    @Override
    public Optional<Entry> stat(String path) throws IOException {
        FileAttributes attributes = client.statExistence(path);
        return attributes == null ? Optional.empty() : toEntry(path, attributes);
    }

    @Override
    public List<Entry> list(String directory) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (RemoteResourceInfo child : client.ls(directory)) {
            boolean isSymlink = child.getAttributes().getType() == FileMode.Type.SYMLINK;
            FileAttributes attributes = isSymlink ? client.statExistence(child.getPath()) : child.getAttributes();
            if (attributes != null) {
                toEntry(child.getName(), attributes).ifPresent(entries::add);
            }
        }
        entries.sort(Comparator.comparing(Entry::name));
        return entries;
    }

    @Override
    public InputStream read(String path) throws IOException {
        RemoteFile file = client.open(path, EnumSet.of(OpenMode.READ));
        return new FilterInputStream(file.new ReadAheadRemoteFileInputStream(MAX_PENDING_REQUESTS)) {
            @Override
            public void close() throws IOException {
                try (file) {
                    super.close();
                }
            }
        };
    }

    @Override
    public OutputStream write(String path, int mode) throws IOException {
        FileAttributes attributes =
                new FileAttributes.Builder().withPermissions(mode).build();
        RemoteFile file = client.open(path, EnumSet.of(OpenMode.WRITE, OpenMode.CREAT, OpenMode.TRUNC), attributes);
        return new FilterOutputStream(file.new RemoteFileOutputStream(0, MAX_PENDING_REQUESTS)) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    for (int written = 0; written < length; written += maxWriteBytes) {
                        out.write(bytes, offset + written, Math.min(maxWriteBytes, length - written));
                    }
                } catch (SFTPException e) {
                    throw explained(e);
                }
            }

            @Override
            public void close() throws IOException {
                try (file) {
                    super.close();
                } catch (SFTPException e) {
                    throw explained(e);
                }
            }
        };
    }

    /** SFTP has no status for a full disk, and OpenSSH says only "Failure". */
    private IOException explained(SFTPException refusal) {
        return refusal.getStatusCode() == StatusCode.FAILURE
                ? new IOException(
                        host + " could not write the file (" + refusal.getMessage()
                                + "), which is now incomplete. Its disk may be full.",
                        refusal)
                : refusal;
    }

    @Override
    public void createDirectory(String directory, int mode) throws IOException {
        client.mkdir(directory);
        client.chmod(directory, mode);
    }

    private static Optional<Entry> toEntry(String path, FileAttributes attributes) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        int mode = attributes.getMode().getPermissionsMask();
        return switch (attributes.getType()) {
            case DIRECTORY -> Optional.of(new Entry(name, true, 0, mode));
            case REGULAR -> Optional.of(new Entry(name, false, attributes.getSize(), mode));
            case BLOCK_SPECIAL, CHAR_SPECIAL, FIFO_SPECIAL, SOCKET_SPECIAL, SYMLINK, UNKNOWN -> Optional.empty();
        };
    }

    @Override
    public void close() throws IOException {
        try {
            client.close();
        } finally {
            link.slots().release();
        }
    }

    @Override
    public String toString() {
        return host;
    }
}
