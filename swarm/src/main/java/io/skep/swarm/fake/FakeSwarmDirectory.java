package io.skep.swarm.fake;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.swarm.engineapi.EngineJson;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import javax.security.auth.x500.X500Principal;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Simulates an engine's {@code swarm} directory, and the commands that copy, archive and replace it. On a manager it
 * holds the Raft log, which is a copy of the whole swarm.
 */
public final class FakeSwarmDirectory {
    private static final CommandResult SUCCESS = new CommandResult(0, "", "");
    private static final CommandResult FAILURE = new CommandResult(1, "", "");
    private static final String BACKUP = "/var/lib/docker/skep-backup.tar.gz";
    private static final String UPLOAD = "/var/lib/docker/skep-restore.tar.gz";
    private static final String MARKER = "/var/lib/docker/swarm/skep-restored";
    private static final int BLOCK = 512;

    /** The files of an archive. Only the last, the Raft log, has content. */
    private static final List<String> ENTRIES = List.of(
            "docker-state.json",
            "state.json",
            "certificates/swarm-node.crt",
            "certificates/swarm-node.key",
            "certificates/swarm-root-ca.crt",
            "raft/wal-v3-encrypted/0.wal");

    private static final byte[] ED25519 = der(0x30, der(0x06, new byte[] {43, 101, 112}));

    private final FakeEngine engine;
    private final FakeSwarms swarms;
    private final Set<String> keptSwarms = new ConcurrentSkipListSet<>();

    FakeSwarmDirectory(FakeEngine engine, FakeSwarms swarms) {
        this.engine = engine;
        this.swarms = swarms;
    }

    /** Returns the IDs of the swarms of which the host has a Raft log, in use or not. */
    public Set<String> swarmIds() {
        Set<String> ids = new TreeSet<>(keptSwarms);
        managedSwarm().ifPresent(swarm -> ids.add(swarm.id()));
        return ids;
    }

    /** Damages a manager's Raft log, as a full disk can. Swarm mode then fails to start, also after a restart. */
    public void damage() {
        managedSwarm()
                .ifPresent(_ -> engine.member()
                        .setStateAndError(
                                "error",
                                "manager stopped: can't initialize raft node: irreparable WAL error: unexpected EOF"));
    }

    /** Renames the directory while the engine is stopped, so that it starts in no swarm. */
    public void setAside() {
        keepCopy();
        Optional.ofNullable(engine.swarm())
                .ifPresent(swarm -> swarm.detach(engine.member().nodeId()));
        engine.member().leave();
    }

    /**
     * Runs one of the commands on the directory, or returns empty for any other command.
     *
     * @param read reads a file of the host
     * @param write writes a file of the host; an empty one counts as removed
     */
    public Optional<CommandResult> respond(
            Command command, Function<String, Optional<byte[]>> read, BiConsumer<String, byte[]> write) {
        String line = command.line();
        boolean isRestored =
                line.contains("skep-restored-") && read.apply(MARKER).orElse(new byte[0]).length > 0;
        if (line.contains("tar --create")) {
            managedSwarm().ifPresent(swarm -> write.accept(BACKUP, archive(swarm)));
            engine.restart();
        } else if (line.contains("tar --extract")) {
            if (!isRestored) {
                startFrom(read.apply(UPLOAD).orElseThrow());
                write.accept(MARKER, new byte[1]);
            }
            write.accept(UPLOAD, new byte[0]);
        } else if (line.startsWith("test -e " + MARKER)) {
            return Optional.of(isRestored ? SUCCESS : FAILURE);
        } else if (line.startsWith("rm -f " + MARKER) || line.equals("rm -f " + BACKUP)) {
            write.accept(line.endsWith(BACKUP) ? BACKUP : MARKER, new byte[0]);
        } else if (line.startsWith("grep -q ENCRYPTED ")) {
            return Optional.of(
                    managedSwarm().filter(swarm -> !swarm.unlockKey().isEmpty()).isPresent() ? SUCCESS : FAILURE);
        } else if (line.startsWith("find ") && line.contains("swarm-before-")) {
            return Optional.of(
                    new CommandResult(0, keptSwarms.isEmpty() ? "" : "/var/lib/docker/swarm-before-now\n", ""));
        } else if (line.contains("/swarm-before-")) {
            keepCopy();
        } else if (!line.contains("umount -l")) {
            return Optional.empty();
        }
        return Optional.of(SUCCESS);
    }

    private void keepCopy() {
        managedSwarm().ifPresent(swarm -> keptSwarms.add(swarm.id()));
    }

    private Optional<FakeSwarm> managedSwarm() {
        return Optional.ofNullable(engine.swarm())
                .filter(swarm -> swarm.isManager(engine.member().nodeId()));
    }

    /** The engine becomes the node that was backed up, and advertises that node's address. */
    private void startFrom(byte[] archive) {
        JsonNode log;
        try (GZIPInputStream tar = new GZIPInputStream(new ByteArrayInputStream(archive))) {
            tar.skipNBytes((long) ENTRIES.size() * BLOCK);
            log = EngineJson.parse(new String(tar.readAllBytes(), StandardCharsets.UTF_8).replace("\0", ""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        setAside();
        String advertised = log.path("advertised").asString("");
        engine.addFormerAddress(advertised);
        engine.member().setAdvertiseAddress(advertised);
        swarms.startFrom(log).takesPlace(engine, log.path("node").asString(""));
    }

    private byte[] archive(FakeSwarm swarm) {
        ObjectNode log = swarm.raftLog()
                .put("node", engine.member().nodeId())
                .put("advertised", engine.member().advertiseAddress());
        byte[] content = EngineJson.write(log).getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream tar = new GZIPOutputStream(bytes)) {
            for (String entry : ENTRIES) {
                String size = Integer.toOctalString(entry.equals(ENTRIES.getLast()) ? content.length : 0);
                tar.write(ByteBuffer.allocate(BLOCK)
                        .put(("swarm/" + entry).getBytes(StandardCharsets.UTF_8))
                        .put(124, size.getBytes(StandardCharsets.UTF_8))
                        .array());
            }
            tar.write(Arrays.copyOf(content, (Math.ceilDiv(content.length, BLOCK) + 2) * BLOCK));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * Returns the node certificate in PEM form, or an empty string if the engine is in no simulated swarm. It has SwarmKit's
     * subject. Its key and signature are zeros, because nothing verifies them.
     */
    String nodeCertificate() {
        FakeMember member = engine.member();
        FakeSwarm swarm = member.swarm();
        if (swarm == null) {
            return "";
        }
        String role = swarm.isManager(member.nodeId()) || member.staleManagerRole() ? "manager" : "worker";
        byte[] name =
                new X500Principal("CN=" + member.nodeId() + ",OU=swarm-" + role + ",O=" + swarm.id()).getEncoded();
        byte[] time = der(0x17, "260101000000Z".getBytes(StandardCharsets.US_ASCII));
        byte[] publicKey = der(0x30, ED25519, der(0x03, new byte[33]));
        byte[] body = der(0x30, der(0x02, new byte[] {1}), ED25519, name, der(0x30, time, time), name, publicKey);
        return "-----BEGIN CERTIFICATE-----\n"
                + Base64.getEncoder().encodeToString(der(0x30, body, ED25519, der(0x03, new byte[65])))
                + "\n-----END CERTIFICATE-----\n";
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream encoded = new ByteArrayOutputStream();
        encoded.write(tag);
        if (length > 255) {
            encoded.write(0x82);
            encoded.write(length >> 8);
        } else if (length > 127) {
            encoded.write(0x81);
        }
        encoded.write(length);
        Stream.of(parts).forEach(encoded::writeBytes);
        return encoded.toByteArray();
    }
}
