package io.skep.cli;

import io.skep.drivers.Driver;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The example driver of docs/drivers/custom-drivers.md, which allocates hosts from the machines in a rack.
 *
 * <p>Each machine is a file that holds its {@code ssh-keyscan} line. The file is in the directory {@code free}, or in
 * {@code taken} under the name of its owner.
 */
public class RackDriver implements Driver {

    @Override
    public String name() {
        return "rack";
    }

    @Override
    public Schema settings() {
        return Schema.of(
                Attribute.required("folder", new Type.Text(), "The directory that represents the rack.")
                        .replacing(),
                Attribute.required("key", new Type.Text(), "The private key file for logging in as root."));
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException {
        for (Path machine : machines(site, "taken")) {
            String whose = machine.getFileName().toString();
            if (whose.equals(mark(tag))) {
                return Optional.of(found(site, machine));
            }
            if (whose.startsWith(nameOf(tag) + "@")) {
                throw new ForeignHost(
                        "Another owner has allocated a machine under this name: " + machine + ". Rename this host.");
            }
        }
        return Optional.empty();
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException {
        Optional<Found> there = find(site, tag);
        if (there.isPresent()) {
            return there.get();
        }
        Path mine = rack(site).resolve("taken").resolve(mark(tag));
        for (Path machine : machines(site, "free")) {
            if (moved(machine, mine)) {
                return found(site, mine);
            }
        }
        throw new RemoteException("No machine is free in " + rack(site), false);
    }

    /** Releases the machine as it is. A driver for machines shared with untrusted users would wipe it first. */
    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException {
        for (Path machine : machines(site, "taken")) {
            if (machine.getFileName().toString().equals(mark(tag))) {
                moved(machine, rack(site).resolve("free").resolve(line(machine)[0]));
            }
        }
    }

    /**
     * Moves a machine's file atomically. This is the only operation that changes anything.
     *
     * @return false if another process moved the file first
     */
    boolean moved(Path from, Path to) throws RemoteException {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (NoSuchFileException gone) {
            return false;
        } catch (IOException failed) {
            throw new RemoteException("Cannot move " + from + " to " + to + ": " + failed.getMessage(), false, failed);
        }
    }

    /** Returns the file name that identifies the host's machine, so that it can be found without a state. */
    private static String mark(HostTag tag) {
        return nameOf(tag) + "@" + tag.owner().lineage();
    }

    private static String nameOf(HostTag tag) {
        return tag.owner().topology() + "-" + tag.name();
    }

    private static Path rack(Site site) {
        return site.path(Values.textOf(site.settings(), "folder").orElse("rack"));
    }

    private static List<Path> machines(Site site, String state) throws RemoteException {
        try (Stream<Path> files = Files.list(rack(site).resolve(state))) {
            return files.sorted().toList();
        } catch (IOException unreadable) {
            // Never report "not found" here: skep would create the host a second time.
            throw new RemoteException("Cannot read the rack: " + unreadable.getMessage(), true, unreadable);
        }
    }

    private static Found found(Site site, Path machine) throws RemoteException {
        String[] line = line(machine);
        Endpoint endpoint = new Endpoint(
                line[0],
                22,
                "root",
                Values.textOf(site.settings(), "key").map(site::path),
                new HostTrust.PublicKey(line[1]));
        return new Found(line[0], true, Optional.of(endpoint), Optional.empty(), Entries.NONE);
    }

    /** Returns the machine's address and public host key. */
    private static String[] line(Path machine) throws RemoteException {
        try {
            return Files.readString(machine).strip().split(" ", 2);
        } catch (IOException unreadable) {
            throw new RemoteException("Cannot read the rack: " + unreadable.getMessage(), true, unreadable);
        }
    }
}
