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
import net.schmizz.sshj.sftp.SFTPClient;

/** A host's files over SFTP (draft-ietf-secsh-filexfer-02), with the rights of the user who logs in. Made by {@link SshConnections#files}. */
public final class HostFiles implements FileTree, AutoCloseable {

    /** So many requests are on the way at once. */
    private static final int AHEAD = 16;

    /** What every server takes at once; more in one request may never be answered. */
    private static final int PIECE = 32 * 1024;

    private final String host;
    private final SshLink link;
    private final SFTPClient client;

    HostFiles(String host, SshLink link, SFTPClient client) {
        this.host = host;
        this.link = link;
        this.client = client;
    }

    @Override
    public Optional<Entry> at(String path) throws IOException {
        FileAttributes attributes = client.statExistence(path);
        return attributes == null ? Optional.empty() : entry(path, attributes);
    }

    @Override
    public List<Entry> in(String folder) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (RemoteResourceInfo each : client.ls(folder)) {
            boolean link = each.getAttributes().getType() == FileMode.Type.SYMLINK;
            FileAttributes attributes = link ? client.statExistence(each.getPath()) : each.getAttributes();
            if (attributes != null) {
                entry(each.getName(), attributes).ifPresent(entries::add);
            }
        }
        entries.sort(Comparator.comparing(Entry::name));
        return entries;
    }

    @Override
    public InputStream read(String path) throws IOException {
        RemoteFile file = client.open(path, EnumSet.of(OpenMode.READ));
        return new FilterInputStream(file.new ReadAheadRemoteFileInputStream(AHEAD)) {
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
        return new FilterOutputStream(file.new RemoteFileOutputStream(0, AHEAD)) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int done = 0; done < length; done += PIECE) {
                    out.write(bytes, offset + done, Math.min(PIECE, length - done));
                }
            }

            @Override
            public void close() throws IOException {
                try (file) {
                    super.close();
                }
            }
        };
    }

    @Override
    public void make(String folder, int mode) throws IOException {
        client.mkdir(folder);
        client.chmod(folder, mode);
    }

    private static Optional<Entry> entry(String path, FileAttributes attributes) {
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
