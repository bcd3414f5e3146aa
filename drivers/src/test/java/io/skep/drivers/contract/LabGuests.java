package io.skep.drivers.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.local.LinuxCapabilities;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.testing.HostJournals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the machines of a mock cloud as containers with systemd, sshd, cloud-init and Docker Engine. They behave as
 * their {@link CloudVendor} says. Each has a public address, and a private one in a {@link GuestVpc}. Both networks are internal, so a guest can reach neither the internet nor a metadata service.
 */
public final class LabGuests implements MockCloud.Guests, AutoCloseable {

    /** Decides what a new guest finds on its disk. */
    public interface FirstBoot {
        /** Writes the guest's files into a directory that stands for its root directory. */
        void prepare(String name, byte[] data, Path root) throws IOException;
    }

    /** A first boot whose guests report to their cloud, which they cannot reach themselves. */
    public interface Agent extends FirstBoot {
        /** Passes on what the running guests have reported so far. */
        void relay(LabGuests guests);
    }

    private static final String SEED = "var/lib/cloud/seed/nocloud/";

    /** Gives the user data to cloud-init through its NoCloud data source. */
    public static final FirstBoot CLOUD_INIT = (name, data, root) -> {
        Files.write(Files.createDirectories(root.resolve(SEED)).resolve("user-data"), data);
    };

    private static final String INTERFACE_UNIT = """
            [Unit]
            DefaultDependencies=no
            Before=sysinit.target
            [Service]
            Type=oneshot
            RemainAfterExit=yes
            ExecStart=/bin/sh /etc/private-interface.sh
            """;

    private final String prefix = "skep-guests-" + UUID.randomUUID().toString().substring(0, 8);
    private final Map<String, byte[]> running = new ConcurrentHashMap<>();
    private final Set<String> containers = ConcurrentHashMap.newKeySet();
    private final Path directory;
    private final FirstBoot firstBoot;
    private final CloudVendor vendor;
    private final String image;
    private final GuestVpc vpc;

    /** Builds the image if necessary, and creates the networks. The directory holds temporary files. */
    public LabGuests(Path directory, CloudVendor vendor, FirstBoot firstBoot) throws InterruptedException {
        HostJournals.watch("name=" + prefix);
        this.directory = directory;
        this.vendor = vendor;
        this.firstBoot = firstBoot;
        this.image = run(List.of(System.getProperty("skep.home") + "/bin/cloud-init-image.sh"))
                .strip();
        docker("network", "create", "--internal", prefix + "-public");
        this.vpc = new GuestVpc(prefix + "-private", vendor, image);
    }

    @Override
    public Addresses boot(String name, byte[] data) {
        String container = container(name);
        String privateAddress = vpc.nextAddress();
        try {
            Path root = Files.createTempDirectory(directory, name).resolve("root");
            firstBoot.prepare(name, data, Files.createDirectory(root));
            addVendorFiles(name, privateAddress, root);
            run(createCommand(container, vendor.hostname(name, privateAddress)));
            containers.add(container);
            docker("cp", root + "/.", container + ":/");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        docker("network", "connect", "--ip", privateAddress, vpc.name(), container);
        docker("start", container);
        running.put(name, data);
        return new Addresses(address(name, "public"), privateAddress);
    }

    private void addVendorFiles(String name, String privateAddress, Path root) throws IOException {
        write(
                root.resolve(SEED + "meta-data"),
                "instance-id: %s\nlocal-hostname: %s\n".formatted(name, vendor.hostname(name, privateAddress)));
        if (vendor.traits().contains(CloudVendor.Trait.NAMES_BY_ADDRESS)) {
            write(root.resolve("etc/cloud/cloud.cfg.d/80_vendor.cfg"), "prefer_fqdn_over_hostname: true\n");
        }
        write(root.resolve("etc/sysctl.d/60-vendor.conf"), String.join("\n", vendor.sysctls()) + "\n");
        write(root.resolve("etc/private-interface.sh"), vpc.interfaceScript(privateAddress));
        enableUnit(root, "sysinit.target", "private-interface.service", INTERFACE_UNIT);
    }

    /** Adds a systemd unit to the files of a new guest, and makes a target start it. */
    public static void enableUnit(Path root, String target, String name, String text) throws IOException {
        Path units = root.resolve("etc/systemd/system");
        write(units.resolve(name), text);
        Path wants = Files.createDirectories(units.resolve(target + ".wants"));
        Files.createSymbolicLink(wants.resolve(name), Path.of("..", name));
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private List<String> createCommand(String container, String hostname) throws IOException {
        List<String> args = new ArrayList<>(List.of("docker", "create", "--name", container, "--hostname", hostname));
        args.addAll(List.of("--network", prefix + "-public", "--cgroupns", "private"));
        for (String path : List.of("/sys/fs/cgroup:rw,exec,mode=755", "/run:exec", "/run/lock", "/tmp:exec")) {
            args.addAll(List.of("--tmpfs", path));
        }
        args.addAll(List.of("--volume", "/var/lib/docker", "--volume", "/var/lib/containerd"));
        for (String kind : List.of("seccomp", "apparmor", "systempaths")) {
            args.addAll(List.of("--security-opt", kind + "=unconfined"));
        }
        args.addAll(List.of("--device-cgroup-rule", "a *:* rwm"));
        LinuxCapabilities.boundingSet().forEach(capability -> args.addAll(List.of("--cap-add", capability)));
        args.addAll(List.of(image, "/usr/local/sbin/skep-host-init"));
        return args;
    }

    @Override
    public void remove(String name) {
        running.remove(name);
        removeContainer(container(name));
    }

    private void removeContainer(String container) {
        if (containers.remove(container)) {
            docker("rm", "--force", "--volumes", container);
        }
    }

    /** Returns what each running guest got for its first boot, by the guest's name in the cloud. */
    public Map<String, String> firstBoots() {
        Map<String, String> texts = new TreeMap<>();
        running.forEach((name, data) -> texts.put(name, new String(data, StandardCharsets.UTF_8)));
        return texts;
    }

    /** Returns what a running guest got for its first boot. */
    public String firstBoot(String name) {
        return Objects.requireNonNull(firstBoots().get(name), name);
    }

    /** Returns the cloud's name for the first running guest whose name contains that of a host. */
    String named(String host) {
        return firstBoots().keySet().stream()
                .filter(name -> name.contains(host))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no guest for " + host + " among " + running.keySet()));
    }

    /** Returns the address of a machine in the VPC that is no guest. */
    String neighbor() {
        return vpc.neighbor();
    }

    /** Runs a shell command as root on a guest, bypassing skep, and returns its output. */
    public String exec(String name, String command) {
        return docker("exec", container(name), "sh", "-c", command);
    }

    /** Returns a guest's address in the network {@code public} or {@code private}. */
    String address(String name, String network) {
        String format = "{{(index .NetworkSettings.Networks \"" + prefix + "-" + network + "\").IPAddress}}";
        return docker("inspect", "--format", format, container(name)).strip();
    }

    /** Returns the public keys that a guest's sshd presents at its public address. */
    List<String> presentedKeys(String name) {
        return run(List.of("ssh-keyscan", "-T", "30", address(name, "public")))
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", 2)[1])
                .toList();
    }

    @Override
    public void close() {
        HostJournals.beforeRemoving("name=" + prefix);
        containers.forEach(this::removeContainer);
        vpc.close();
        docker("network", "rm", prefix + "-public");
    }

    private String container(String name) {
        return prefix + "-" + name;
    }

    static String docker(String... args) {
        List<String> command = new ArrayList<>(List.of("docker"));
        command.addAll(List.of(args));
        return run(command);
    }

    /** Runs a program on this machine, asserts that it succeeds, and returns its output. */
    static String run(List<String> command) {
        try {
            CommandResult result =
                    LocalProcess.quiet(command, Duration.ofMinutes(10)).run();
            assertThat(result.exitCode())
                    .as("%s printed:%n%s%s", command, result.stdout(), result.stderr())
                    .isZero();
            return result.stdout();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while running " + command, e);
        }
    }
}
