package io.skep.cli.scenarios.hosts;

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
        for (Path machine : listMachines(site, "taken")) {
            String fileName = machine.getFileName().toString();
            if (fileName.equals(fileNameOf(tag))) {
                return Optional.of(describe(site, machine));
            }
            if (fileName.startsWith(nameOf(tag) + "@")) {
                throw new ForeignHost(
                        "Another owner has allocated a machine under this name: " + machine + ". Rename this host.");
            }
        }
        return Optional.empty();
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException {
        Optional<Found> existing = find(site, tag);
        if (existing.isPresent()) {
            return existing.get();
        }
        Path allocated = rackDirectory(site).resolve("taken").resolve(fileNameOf(tag));
        for (Path machine : listMachines(site, "free")) {
            if (tryMove(machine, allocated)) {
                return describe(site, allocated);
            }
        }
        throw new RemoteException("No machine is free in " + rackDirectory(site), false);
    }

    /** Releases the machine as it is. A driver for machines shared with untrusted users would wipe it first. */
    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException {
        for (Path machine : listMachines(site, "taken")) {
            if (machine.getFileName().toString().equals(fileNameOf(tag))) {
                tryMove(machine, rackDirectory(site).resolve("free").resolve(readKeyscanFields(machine)[0]));
            }
        }
    }

    /**
     * Moves a machine's file atomically. This is the only operation that changes anything.
     *
     * @return false if another process moved the file first
     */
    boolean tryMove(Path from, Path to) throws RemoteException {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw new RemoteException("Cannot move " + from + " to " + to + ": " + e.getMessage(), false, e);
        }
    }

    /** Returns the file name that identifies the host's machine, so that it can be found without a state. */
    private static String fileNameOf(HostTag tag) {
        return nameOf(tag) + "@" + tag.owner().lineage();
    }

    private static String nameOf(HostTag tag) {
        return tag.owner().topology() + "-" + tag.name();
    }

    private static Path rackDirectory(Site site) {
        return site.path(Values.textOf(site.settings(), "folder").orElse("rack"));
    }

    private static List<Path> listMachines(Site site, String state) throws RemoteException {
        try (Stream<Path> files = Files.list(rackDirectory(site).resolve(state))) {
            return files.sorted().toList();
        } catch (IOException e) {
            // Never report "not found" here: skep would create the host a second time.
            throw new RemoteException("Cannot read the rack: " + e.getMessage(), true, e);
        }
    }

    private static Found describe(Site site, Path machine) throws RemoteException {
        String[] fields = readKeyscanFields(machine);
        Endpoint endpoint = new Endpoint(
                fields[0],
                22,
                "root",
                Values.textOf(site.settings(), "key").map(site::path),
                new HostTrust.PublicKey(fields[1]));
        return new Found(fields[0], true, Optional.of(endpoint), Optional.empty(), Entries.NONE);
    }

    /** Returns the machine's address and public host key. */
    private static String[] readKeyscanFields(Path machine) throws RemoteException {
        try {
            return Files.readString(machine).strip().split(" ", 2);
        } catch (IOException e) {
            throw new RemoteException("Cannot read the rack: " + e.getMessage(), true, e);
        }
    }
}
