package io.skep.drivers.qemu;

import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.DriverContract;
import io.skep.drivers.support.ToolCommand;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** Runs the driver contract against the real QEMU, with running machines whose disks have no operating system. */
@Tag("slow")
@Tag("vms")
class RealQemuTest extends DriverContract {

    private final Qemu qemu = new QemuProcess();

    @BeforeEach
    void create_an_empty_disk() throws IOException {
        Files.write(folder.resolve("empty.img"), new byte[1 << 20]);
        Files.createDirectory(folder.resolve("machines"));
    }

    @AfterEach
    void stop_all_machines() throws Exception {
        for (QemuDirectory machine : new QemuDirectories(folder.resolve("machines")).all()) {
            qemu.sendQmp(machine.socket(), "quit");
        }
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of(
                "image", Values.text(folder.resolve("empty.img").toString()), "memory", Values.number(256L << 20));
    }

    private Driver driver(Qemu driverQemu) {
        return new QemuDriver(driverQemu, (host, endpoint) -> {}, folder.resolve("cache"), folder.resolve("machines"));
    }

    @Override
    protected Driver driver() {
        return driver(qemu);
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        return driver(new CrashingQemu(qemu, new AtomicInteger(mutations)));
    }

    /** Runs QEMU and simulates a killed process after a given number of mutating operations. */
    private record CrashingQemu(Qemu delegate, AtomicInteger remaining) implements Qemu {

        @Override
        public CommandResult run(ToolCommand command) throws RemoteException, InterruptedException {
            CommandResult output = delegate.run(command);
            countOperation(command.toString());
            return output;
        }

        @Override
        public Optional<String> sendQmp(Path socket, String qmpCommand) throws RemoteException, InterruptedException {
            Optional<String> response = delegate.sendQmp(socket, qmpCommand);
            if (response.isPresent() && qmpCommand.equals("quit")) {
                countOperation(qmpCommand);
            }
            return response;
        }

        private void countOperation(String operation) {
            if (remaining.decrementAndGet() == 0) {
                throw new Killed(operation);
            }
        }
    }

    @Override
    protected int objects() throws IOException {
        try (Stream<Path> directories = Files.list(folder.resolve("machines"))) {
            return (int) directories.count();
        }
    }

    @Override
    protected Object foreign(HostTag tag) throws Exception {
        Path path = new QemuDirectories(folder.resolve("machines")).pathOf(tag);
        Files.createDirectory(path);
        Files.writeString(path.resolve("disk.qcow2"), "mine");
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) throws Exception {
        return Files.readString(
                new QemuDirectories(folder.resolve("machines")).pathOf(tag).resolve("disk.qcow2"));
    }
}
