package io.skep.drivers.qemu;

import io.skep.drivers.vm.NoCloudSeed;
import io.skep.plans.apply.Ownership;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Every command of this driver, as of QEMU 7. Pure. */
final class QemuCommands {

    private static final int FIRST_PORT = 20000;
    private static final int PORTS = 10000;

    private QemuCommands() {}

    /** A disk that holds only what differs from an image. */
    static QemuCommand disk(Path image, boolean packed, Path disk, long megabytes) {
        return QemuCommand.of(
                "qemu-img",
                "create",
                "-q",
                "-f",
                "qcow2",
                "-F",
                packed ? "qcow2" : "raw",
                "-b",
                image.toString(),
                disk.toString(),
                megabytes + "M");
    }

    /**
     * Starts the machine and returns once it runs by itself. It uses the processor's support for machines where it may, and imitates the
     * processor otherwise.
     */
    static QemuCommand start(QemuDirectory folder, QemuSettings settings, NoCloudSeed.Lan lan, int sshPort, Ownership owner) {
        List<String> words = new ArrayList<>(List.of("qemu-system-x86_64", "-name", folder.name(), "-machine", "q35"));
        if (settings.kvm()) {
            words.addAll(List.of("-accel", "kvm"));
        }
        words.addAll(List.of("-accel", "tcg", "-cpu", "max"));
        words.addAll(List.of("-smp", Long.toString(settings.machine().cpus())));
        words.addAll(List.of("-m", Long.toString(settings.machine().memory())));
        words.addAll(List.of("-display", "none", "-daemonize"));
        words.addAll(List.of("-pidfile", folder.pid().toString()));
        words.addAll(List.of("-qmp", "unix:" + literal(folder.socket()) + ",server=on,wait=off"));
        words.addAll(List.of("-serial", "file:" + folder.console()));
        words.addAll(List.of("-drive", "file=" + literal(folder.disk()) + ",if=virtio,format=qcow2"));
        words.addAll(List.of("-drive", "file=" + literal(folder.seed()) + ",if=virtio,format=raw,readonly=on"));
        words.addAll(List.of(
                "-netdev", "user,id=outside" + forwards(settings.machine().publish(), sshPort)));
        words.addAll(List.of("-device", "virtio-net-pci,netdev=outside,mac=" + lan.outside()));
        words.addAll(List.of("-netdev", among(settings, owner)));
        words.addAll(List.of("-device", "virtio-net-pci,netdev=hosts,mac=" + lan.inside()));
        words.addAll(List.of("-device", "virtio-rng-pci"));
        return new QemuCommand(words);
    }

    /** Without a bridge, what hosts say to each other goes to a multicast group of this machine that only those of one topology hear. */
    private static String among(QemuSettings settings, Ownership owner) {
        if (settings.bridge().isPresent()) {
            return "bridge,id=hosts,br=" + settings.bridge().get();
        }
        int number = owner.hashCode();
        String group = "239.83." + ((number >>> 8) & 255) + "." + (number & 255);
        int port = FIRST_PORT + Math.floorMod(number >>> 16, PORTS);
        return "socket,id=hosts,mcast=" + group + ":" + port + ",localaddr=127.0.0.1";
    }

    /** SSH is for this machine only; what is published is for all, as a container's ports are. */
    private static String forwards(List<String> publish, int sshPort) {
        StringBuilder text = new StringBuilder(",hostfwd=tcp:127.0.0.1:" + sshPort + "-:22");
        for (String port : publish) {
            String[] parts = port.split("[:/]", 3);
            String protocol = parts.length == 3 ? parts[2] : "tcp";
            text.append(",hostfwd=")
                    .append(protocol)
                    .append("::")
                    .append(parts[0])
                    .append("-:")
                    .append(parts[1]);
        }
        return text.toString();
    }

    /** A path within a list of options, where a comma would end it. */
    private static String literal(Path path) {
        return path.toString().replace(",", ",,");
    }
}
