package io.skep.drivers.qemu;

import io.skep.drivers.support.ToolCommand;
import io.skep.drivers.vm.NoCloudSeed;
import io.skep.plans.apply.Ownership;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds every command that the QEMU driver runs, for QEMU 7. Has no side effects. */
final class QemuCommands {

    private static final int FIRST_PORT = 20000;
    private static final int PORT_COUNT = 10000;

    private QemuCommands() {}

    /** Creates a copy-on-write disk backed by an image. */
    static ToolCommand createDisk(Path image, boolean isQcow2, Path disk, long megabytes) {
        return ToolCommand.of("qemu-img", "create", "-q", "-f", "qcow2")
                .with("-F", isQcow2 ? "qcow2" : "raw", "-b", image.toString(), disk.toString(), megabytes + "M");
    }

    /**
     * Starts the machine and exits once it runs in the background. The machine uses KVM if that is allowed and
     * available, and CPU emulation otherwise.
     */
    static ToolCommand start(
            QemuDirectory directory,
            QemuSettings settings,
            NoCloudSeed.NetworkConfig lan,
            int sshPort,
            Ownership owner) {
        List<String> args = new ArrayList<>(List.of("-name", directory.name(), "-machine", "q35"));
        if (settings.kvm()) {
            args.addAll(List.of("-accel", "kvm"));
        }
        args.addAll(List.of("-accel", "tcg", "-cpu", "max"));
        args.addAll(List.of("-smp", Long.toString(settings.vmSettings().cpus())));
        args.addAll(List.of("-m", Long.toString(settings.vmSettings().memoryMb())));
        args.addAll(List.of("-display", "none", "-daemonize"));
        args.addAll(List.of("-pidfile", directory.pidFile().toString()));
        args.addAll(List.of("-qmp", "unix:" + escapeCommas(directory.socket()) + ",server=on,wait=off"));
        args.addAll(List.of("-serial", "file:" + directory.consoleLog()));
        args.addAll(List.of("-drive", "file=" + escapeCommas(directory.disk()) + ",if=virtio,format=qcow2"));
        args.addAll(List.of("-drive", "file=" + escapeCommas(directory.seed()) + ",if=virtio,format=raw,readonly=on"));
        args.addAll(List.of(
                "-netdev",
                "user,id=outside"
                        + directory
                                .metadata()
                                .natNetwork()
                                .map(range -> ",net=" + range)
                                .orElse("")
                        + portForwards(settings.vmSettings().publishedPorts(), sshPort)));
        args.addAll(List.of("-device", "virtio-net-pci,netdev=outside,mac=" + lan.externalMac()));
        args.addAll(List.of("-netdev", privateNetdev(settings, owner)));
        args.addAll(List.of("-device", "virtio-net-pci,netdev=hosts,mac=" + lan.internalMac()));
        args.addAll(List.of("-device", "virtio-rng-pci"));
        return ToolCommand.of("qemu-system-x86_64").with(args);
    }

    /**
     * Returns the netdev for traffic between hosts. Without a bridge, it uses a local multicast group that only the
     * hosts of one topology join.
     */
    private static String privateNetdev(QemuSettings settings, Ownership owner) {
        if (settings.bridge().isPresent()) {
            return "bridge,id=hosts,br=" + settings.bridge().get();
        }
        int hash = owner.hashCode();
        String group = "239.83." + ((hash >>> 8) & 255) + "." + (hash & 255);
        int port = FIRST_PORT + Math.floorMod(hash >>> 16, PORT_COUNT);
        return "socket,id=hosts,mcast=" + group + ":" + port + ",localaddr=127.0.0.1";
    }

    /**
     * Returns the port forwarding options. SSH listens on loopback only. Published ports listen on all interfaces, like
     * a container's.
     */
    private static String portForwards(List<String> publishedPorts, int sshPort) {
        StringBuilder text = new StringBuilder(",hostfwd=tcp:127.0.0.1:" + sshPort + "-:22");
        for (String port : publishedPorts) {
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

    /** Escapes a path for use in a comma-separated option list. */
    private static String escapeCommas(Path path) {
        return path.toString().replace(",", ",,");
    }
}
