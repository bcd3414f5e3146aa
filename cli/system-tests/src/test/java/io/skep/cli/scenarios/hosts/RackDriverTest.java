package io.skep.cli.scenarios.hosts;

import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.DriverContract;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/**
 * Runs the driver contract against the example driver of docs/drivers/custom-drivers.md. Use it as a template for
 * testing a custom driver.
 */
class RackDriverTest extends DriverContract {

    @BeforeEach
    void createFreeMachines() throws IOException {
        Files.createDirectories(rackDirectory("taken"));
        Files.createDirectories(rackDirectory("free"));
        for (String address : List.of("10.0.0.1", "10.0.0.2", "10.0.0.3")) {
            Files.writeString(rackDirectory("free").resolve(address), address + " ssh-ed25519 AAAA\n");
        }
    }

    private Path rackDirectory(String state) {
        return folder.resolve("rack").resolve(state);
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of(
                "folder", Values.text(folder.resolve("rack").toString()), "key", Values.text("/keys/rack_ed25519"));
    }

    @Override
    protected Driver driver() {
        return new RackDriver();
    }

    @Override
    protected Driver dyingAfter(int operations) {
        AtomicInteger remaining = new AtomicInteger(operations);
        return new RackDriver() {
            @Override
            boolean tryMove(Path from, Path to) throws RemoteException {
                boolean moved = super.tryMove(from, to);
                if (moved && remaining.decrementAndGet() == 0) {
                    throw new Killed("the move of " + from);
                }
                return moved;
            }
        };
    }

    @Override
    protected int objects() throws IOException {
        try (Stream<Path> taken = Files.list(rackDirectory("taken"))) {
            return (int) taken.count();
        }
    }

    @Override
    protected Object foreign(HostTag tag) throws IOException {
        Files.writeString(foreignMachineFile(tag), "10.0.0.9 ssh-ed25519 AAAA\n");
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) throws IOException {
        return Files.readString(foreignMachineFile(tag));
    }

    private Path foreignMachineFile(HostTag tag) {
        return rackDirectory("taken").resolve(tag.owner().topology() + "-" + tag.name() + "@somebody");
    }
}
