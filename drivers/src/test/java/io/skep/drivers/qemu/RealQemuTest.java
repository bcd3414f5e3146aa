package io.skep.drivers.qemu;

import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.DriverContract;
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

/** The driver keeps the contract on the real QEMU, with machines that run and have no system on their disk. */
@Tag("slow")
@Tag("vms")
class RealQemuTest extends DriverContract {

    private final Qemu qemu = new QemuProcess();

    @BeforeEach
    void an_empty_disk() throws IOException {
        Files.write(folder.resolve("empty.img"), new byte[1 << 20]);
        Files.createDirectory(folder.resolve("machines"));
    }

    @AfterEach
    void no_machine_is_left_running() throws Exception {
        for (QemuDirectory left : new QemuDirectories(folder.resolve("machines")).all()) {
            qemu.tell(left.socket(), "quit");
        }
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of(
                "image", Values.text(folder.resolve("empty.img").toString()), "memory", Values.number(256L << 20));
    }

    private Driver driver(Qemu its) {
        return new QemuDriver(its, (host, endpoint) -> {}, folder.resolve("cache"), folder.resolve("machines"));
    }

    @Override
    protected Driver driver() {
        return driver(qemu);
    }

    @Override
    protected Driver dyingAfter(int acts) {
        return driver(new Dying(qemu, new AtomicInteger(acts)));
    }

    /** Runs QEMU and dies after a number of acts that change something. */
    private record Dying(Qemu real, AtomicInteger left) implements Qemu {

        @Override
        public CommandResult run(QemuCommand command) throws RemoteException, InterruptedException {
            CommandResult output = real.run(command);
            act(command.toString());
            return output;
        }

        @Override
        public Optional<String> tell(Path socket, String order) throws RemoteException, InterruptedException {
            Optional<String> answer = real.tell(socket, order);
            if (answer.isPresent() && order.equals("quit")) {
                act(order);
            }
            return answer;
        }

        private void act(String what) {
            if (left.decrementAndGet() == 0) {
                throw new Killed(what);
            }
        }
    }

    @Override
    protected int objects() throws IOException {
        try (Stream<Path> folders = Files.list(folder.resolve("machines"))) {
            return (int) folders.count();
        }
    }

    @Override
    protected Object foreign(HostTag tag) throws Exception {
        Path path = new QemuDirectories(folder.resolve("machines")).of(tag);
        Files.createDirectory(path);
        Files.writeString(path.resolve("disk.qcow2"), "mine");
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) throws Exception {
        return Files.readString(
                new QemuDirectories(folder.resolve("machines")).of(tag).resolve("disk.qcow2"));
    }
}
