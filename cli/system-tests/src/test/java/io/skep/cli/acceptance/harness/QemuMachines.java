package io.skep.cli.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.LocalCommand.Result;
import java.nio.file.Path;
import java.util.List;

/** The virtual machines that the {@code qemu} driver creates for the hosts of a topology. */
public record QemuMachines(String topology, List<String> hosts) {
    private static final Path HOME = Path.of(System.getProperty("skep.home"));

    /** Returns a Debian image that holds the engine's package files, and builds it if it is missing. */
    public static Path cloudImage() throws InterruptedException {
        return cloudImage("");
    }

    /** Returns an image whose kernel uses the security module {@code selinux} or {@code apparmor}. */
    public static Path cloudImage(String securityModule) throws InterruptedException {
        Result build = new LocalCommand(HOME, "bin/cloud-image.sh", "trixie", "target/images", securityModule).run();
        assertThat(build.exitCode()).as(build.text()).isZero();
        return HOME.resolve(build.text().lines().toList().getLast());
    }

    public Path directory(String host) {
        return Path.of(System.getProperty("user.home"), ".local", "share", "skep", "qemu", topology + "-" + host);
    }

    /** Removes the machines, including those that a failed run left behind. */
    public void remove() throws InterruptedException {
        String line = """
                pid=$(cat "$0/pid" 2> /dev/null) && grep -qas "${0##*/}" "/proc/$pid/cmdline" && kill "$pid"
                rm -rf "$0"
                """;
        for (String host : hosts) {
            new LocalCommand(HOME, "sh", "-c", line, directory(host).toString()).run();
        }
    }
}
