package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.connection.HostConnections;
import io.skep.cli.machine.MachineCliFixture.Result;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.cli.simulation.FakeSshd;
import io.skep.drivers.Driver;
import io.skep.drivers.contract.MockCloud;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.fake.FakePace;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.simulated.Fate;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What {@code skep machine} does on every cloud, with skep's driver against the cloud's mock. The host of the machine
 * {@code web} is simulated, and a mock engine answers at its address.
 */
abstract class CloudMachineContract<M extends MockCloud> {

    private static final long PID = ProcessHandle.current().pid();

    /** A cloud machine's engine port is fixed, so each test process has a loopback address of its own. */
    static final String ADDRESS = "127." + (1 + (PID >> 16)) + "." + (PID >> 8 & 255) + "." + (PID & 255);

    static final String URL = "tcp://" + ADDRESS + ":2376";
    static final MockCloud.Guests.Addresses ADDRESSES = new MockCloud.Guests.Addresses(ADDRESS, "127.0.0.9");

    @TempDir
    Path directory;

    M cloud;
    MachineCliFixture cli;

    /** The first-boot data of each running guest. */
    final Map<String, String> guests = new ConcurrentHashMap<>();

    final FakeSshd sshd = new FakeSshd();
    final AtomicInteger reboots = new AtomicInteger();
    /** The names of the hosts whose connections were told to wait for a boot. */
    final List<String> awaitedBoots = new CopyOnWriteArrayList<>();

    private Path store;
    private SimulatedWorld simulation;
    private MockTlsEngine engine;
    private final List<Driver> replacedDrivers = new ArrayList<>();

    /** Returns the value of {@code --driver}. */
    abstract String driverName();

    /** Starts the mock, and gives {@link #cli} its URL. */
    abstract M startCloud() throws Exception;

    /** Returns the flags, with credentials, that create a machine in the mock. */
    abstract List<String> createFlags();

    /** Returns a flag with a value that the mock does not offer. */
    abstract String unavailableFlag();

    /** Adds a machine named {@code web} to the mock, and returns the cloud's fields as Docker Machine writes them. */
    abstract String addDockerMachine() throws Exception;

    /** Called when a guest boots. */
    void booted(String name, String firstBoot) {}

    @BeforeEach
    void start() throws Exception {
        store = directory.resolve("store");
        // Certificates are validated against the real clock.
        FakePace clock = new FakePace();
        clock.pause(Duration.between(clock.now(), Instant.now()));
        simulation = SimulatedWorld.inMemory(store.resolve("machines/web/skep/.skep"), clock, Fate.NONE);
        Components simulated = Components.real().simulateAllHosts(simulation);
        cli = new MachineCliFixture(store)
                .withEnv("HOME", directory.toString())
                .withEnv("PATH", directory.toString())
                .withComponents(
                        new Components(
                                simulated.resourceTypes(),
                                simulated.blocks(),
                                simulated.rules(),
                                (_, _) -> new GuestConnections()),
                        clock);
        cloud = startCloud();
        cloud.runMachinesOn(new MockCloud.Guests() {
            @Override
            public Addresses boot(String name, byte[] firstBoot) {
                String text = new String(firstBoot, StandardCharsets.UTF_8);
                guests.put(name, text);
                booted(name, text);
                return ADDRESSES;
            }

            @Override
            public void remove(String name) {
                guests.remove(name);
            }
        });
        cli.runSuccessfully("create", "-d", "none", "--url", "tcp://127.0.0.1:1", "first");
        engine = MockTlsEngine.start(store, new InetSocketAddress(InetAddress.ofLiteral(ADDRESS), 2376));
    }

    @AfterEach
    void stop() {
        replacedDrivers.forEach(Drivers::register);
        engine.close();
        simulation.close();
        cloud.close();
    }

    /** Uses a driver that waits in simulated time for the rest of the test. */
    void useDriver(Driver driver) {
        replacedDrivers.add(Drivers.named(driver.name()));
        Drivers.register(driver);
    }

    @Test
    void creates_powers_and_removes_a_machine() throws IOException {
        assertThat(createSuccessfully()).contains("(web) Using ", "Docker is up and running!");
        assertThat(guests).hasSize(1);
        boolean replacesKey =
                Drivers.named(driverName().replace("amazonec2", "aws")).exposesHostKey();
        assertThat(awaitedBoots).containsOnly("web").hasSize(replacesKey ? 2 : 1);
        assertThat(simulation.file("web", "/etc/docker/daemon.json"))
                .get()
                .asString()
                .contains("provider=" + driverName());
        assertThat(Path.of(inspect("SSHKeyPath"))).exists().startsWith(store.resolve("machines/web"));

        // This is no plugin, so any use of it fails.
        Files.writeString(directory.resolve("docker-machine-driver-" + driverName()), "#!/bin/sh\nexit 1\n")
                .toFile()
                .setExecutable(true);
        assertManagedUntilRemoved();
        assertThat(cloud.objects()).isZero();
        assertThat(guests).isEmpty();
    }

    @Test
    void a_start_waits_for_ssh() {
        createSuccessfully();
        cli.runSuccessfully("stop", "web");
        awaitedBoots.clear();

        cli.runSuccessfully("start", "web");

        assertThat(awaitedBoots).containsExactly("web");
    }

    @Test
    void manages_a_machine_that_docker_machine_created() throws Exception {
        Path machine = writeConfig(addDockerMachine());
        String config = Files.readString(machine.resolve("config.json"));

        cli.runSuccessfully("provision", "web");
        assertThat(awaitedBoots).isEmpty();
        assertThat(machine.resolve("skep/topology.json"))
                .content()
                .contains(
                        "\"address\": \"" + ADDRESS,
                        "\"user\": \"operator\"",
                        "\"port\": 22",
                        machine.resolve("id_rsa").toString());
        assertManagedUntilRemoved();

        Files.writeString(Files.createDirectory(machine).resolve("config.json"), config);
        assertThat(cli.run("status", "web").err()).contains("machine does not exist");
        cli.runSuccessfully("rm", "-y", "web");
    }

    @Test
    void fails_the_pre_create_check_for_what_the_account_does_not_offer() {
        Result result = create(unavailableFlag());
        assertThat(result.exitCode()).as(result.err()).isEqualTo(3);
        assertThat(result.err()).contains(unavailableFlag().replaceFirst(".*=", ""));
        assertThat(cloud.objects()).isZero();
        assertThat(store.resolve("machines/web")).doesNotExist();
    }

    private void assertManagedUntilRemoved() {
        assertThat(cli.runSuccessfully("ls", "--timeout=60", "--filter", "name=web"))
                .containsPattern("web +- +" + driverName() + " +Running +" + URL + " +v28.5.2");
        assertThat(cli.runSuccessfully("ip", "web")).isEqualTo(ADDRESS + "\n");
        assertThat(cli.runSuccessfully("env", "web")).contains("DOCKER_HOST=\"" + URL + "\"");

        cli.runSuccessfully("stop", "web");
        assertThat(cli.runSuccessfully("status", "web")).isEqualTo("Stopped\n");
        assertThat(cli.run("url", "web").err()).isEqualTo("Host is not running\n");
        assertThat(cli.run("ssh", "web").err()).contains("is not running");
        cli.runSuccessfully("start", "web");
        assertThat(cli.runSuccessfully("url", "web")).isEqualTo(URL + "\n");
        assertThat(inspect("IPAddress")).isEqualTo(ADDRESS);

        cli.runSuccessfully("kill", "web");
        assertThat(cli.runSuccessfully("status", "web")).isEqualTo("Stopped\n");
        cli.runSuccessfully("restart", "web");
        assertThat(cli.runSuccessfully("status", "web")).isEqualTo("Running\n");

        cli.runSuccessfully("rm", "-y", "web");
        assertThat(cli.runSuccessfully("ls", "-q")).isEqualTo("first\n");
    }

    Result create(String... flags) {
        return cli.run(Stream.of(List.of("create", "-d", driverName()), createFlags(), List.of(flags), List.of("web"))
                .flatMap(List::stream)
                .toArray(String[]::new));
    }

    String createSuccessfully(String... flags) {
        Result result = create(flags);
        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
        return result.out();
    }

    String inspect(String field) {
        return cli.runSuccessfully("inspect", "-f", "{{.Driver." + field + "}}", "web")
                .strip();
    }

    /** Writes the directory of a machine that Docker Machine created, with the given cloud's fields. */
    Path writeConfig(String fields) throws IOException {
        Path machine = Files.createDirectories(store.resolve("machines/web"));
        Files.writeString(machine.resolve("config.json"), """
                {
                    "ConfigVersion": 3,
                    "Driver": {
                        "MachineName": "web", "SSHUser": "operator", "SSHPort": 0, "SSHKeyPath": "", "StorePath": "%s",
                        "SwarmMaster": false, "SwarmHost": "tcp://0.0.0.0:3376", "SwarmDiscovery": "",
                        %s
                    },
                    "DriverName": "%s",
                    "HostOptions": {
                        "EngineOptions": {"TlsVerify": true, "InstallURL": "https://get.docker.com"},
                        "AuthOptions": {"ServerCertSANs": []}
                    },
                    "Name": "web"
                }""".formatted(store, fields, driverName()));
        Files.writeString(machine.resolve("known_hosts"), ADDRESS + " ssh-ed25519 AAAA\n");
        Files.writeString(machine.resolve("id_rsa"), "");
        for (String file : List.of("ca.pem", "cert.pem", "key.pem")) {
            Files.copy(store.resolve("certs").resolve(file), machine.resolve(file));
        }
        return machine;
    }

    /** The replacement of the host key connects to the guest, and provisioning to the simulated host. */
    private final class GuestConnections implements HostConnections {
        private volatile boolean booting;

        @Override
        public void expectBoot(Address host) {
            booting = true;
        }

        @Override
        public Connection connectReadOnly(Address host, Entries outputs) throws RemoteException, InterruptedException {
            return connect(host, outputs);
        }

        @Override
        public Connection connect(Address host, Entries outputs) throws RemoteException, InterruptedException {
            if (booting) {
                awaitedBoots.add(Values.textOf(outputs, "name").orElse(host.name()));
            }
            return Endpoint.fromOutputs(outputs)
                            .filter(ssh -> ssh.address().equals(ADDRESS))
                            .isPresent()
                    ? sshd.serve(null)
                    : countingReboots(simulation.connect(host, outputs));
        }

        /** A simulated host cannot reboot. */
        private Connection countingReboots(Connection host) {
            InvocationHandler handler = (_, method, args) -> {
                if (args != null
                        && args[0] instanceof Command command
                        && command.line().startsWith("systemctl reboot")) {
                    reboots.incrementAndGet();
                    return new CommandResult(0, "", "");
                }
                try {
                    return method.invoke(host, args);
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            };
            return (Connection) Proxy.newProxyInstance(
                    Connection.class.getClassLoader(), new Class<?>[] {Connection.class}, handler);
        }

        @Override
        public void close() {}
    }
}
