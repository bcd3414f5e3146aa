package io.skep.drivers.virtualbox;

import io.skep.drivers.HostTag;
import io.skep.drivers.support.ToolCommand;
import io.skep.drivers.vm.NoCloudSeed;
import io.skep.drivers.vm.VmSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Builds every VBoxManage command that the driver runs, for VirtualBox 7. Has no side effects. */
final class VBoxCommands {

    static final String STORAGE_CONTROLLER = "disks";
    static final String SSH_RULE = "ssh";

    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(20);

    private VBoxCommands() {}

    /**
     * Returns the UUID of a host's machine. It is derived from the tag, so it identifies the machine even before any
     * metadata is set.
     */
    static String idOf(HostTag tag) {
        String text = tag.owner().topology() + "\n" + tag.owner().lineage() + "\n" + tag.address();
        return uuid(text);
    }

    private static String uuid(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    static ToolCommand version() {
        return vbox("--version");
    }

    /** Lists all machines, one per line: {@code "shop-alpha" {uuid}}. */
    static ToolCommand listMachines() {
        return vbox("list", "vms");
    }

    static ToolCommand showInfo(String id) {
        return vbox("showvminfo", id, "--machinereadable");
    }

    static ToolCommand listExtraData(String id) {
        return vbox("getextradata", id, "enumerate");
    }

    static ToolCommand setExtraData(String id, String key, String value) {
        return vbox("setextradata", id, key, value);
    }

    static ToolCommand create(String name, String id) {
        return vbox("createvm", "--name", name, "--uuid", id, "--ostype", "Linux_64", "--register");
    }

    /** Sets the CPU count and memory. The machine must not be running. */
    static ToolCommand resize(String id, VmSettings size) {
        return vbox("modifyvm", id, "--cpus", Long.toString(size.cpus()), "--memory", Long.toString(size.memoryMb()));
    }

    /**
     * Configures the machine's other hardware. Cloud images have virtio drivers and write to a serial port, without
     * which some do not boot.
     *
     * @param network the internal network that connects the topology's hosts
     * @param console the file that receives the serial port's output
     */
    static ToolCommand configureHardware(
            String id,
            VirtualBoxSettings settings,
            NoCloudSeed.NetworkConfig lan,
            String network,
            int sshPort,
            Path console) {
        List<String> args = new ArrayList<>(List.of("modifyvm", id, "--rtc-use-utc", "on", "--graphicscontroller"));
        args.addAll(List.of("vmsvga", "--vram", "16", "--audio-enabled", "off"));
        args.addAll(List.of("--uart1", "0x3F8", "4", "--uart-mode1", "file", console.toString()));
        args.addAll(
                List.of("--nic1", "nat", "--nic-type1", "virtio", "--mac-address1", withoutColons(lan.externalMac())));
        args.addAll(List.of("--nat-net1", settings.vmSettings().natNetwork().toString()));
        args.addAll(List.of("--natpf1", forwardingRule(SSH_RULE, sshPort + ":22")));
        settings.vmSettings()
                .publishedPorts()
                .forEach(port -> args.addAll(List.of("--natpf1", forwardingRule("port " + port, port))));
        settings.adapter()
                .ifPresentOrElse(
                        name -> args.addAll(List.of("--nic2", "hostonly", "--host-only-adapter2", name)),
                        () -> args.addAll(List.of("--nic2", "intnet", "--intnet2", network)));
        args.addAll(List.of("--nic-type2", "virtio", "--mac-address2", withoutColons(lan.internalMac())));
        return vbox().with(args);
    }

    private static String withoutColons(String macAddress) {
        return macAddress.replace(":", "");
    }

    /**
     * Returns a NAT forwarding rule. SSH listens on loopback only. Published ports listen on all interfaces, like a
     * container's.
     */
    private static String forwardingRule(String name, String port) {
        String[] parts = port.split("[:/]", 3);
        String protocol = parts.length == 3 ? parts[2] : "tcp";
        String bindAddress = name.equals(SSH_RULE) ? "127.0.0.1" : "";
        return String.join(",", name.replaceAll("[^A-Za-z0-9]", "-"), protocol, bindAddress, parts[0], "", parts[1]);
    }

    static ToolCommand removeSshForward(String id) {
        return vbox("modifyvm", id, "--natpf1", "delete", SSH_RULE);
    }

    static ToolCommand addSshForward(String id, int port) {
        return vbox("modifyvm", id, "--natpf1", forwardingRule(SSH_RULE, port + ":22"));
    }

    static ToolCommand listHostOnlyInterfaces() {
        return vbox("list", "hostonlyifs");
    }

    static ToolCommand createHostOnly() {
        return vbox("hostonlyif", "create");
    }

    static ToolCommand setHostOnlyAddress(String adapter, String address) {
        return vbox("hostonlyif", "ipconfig", adapter, "--ip", address, "--netmask", "255.255.255.0");
    }

    static ToolCommand addSharedFolder(String id, String name, Path directory) {
        return vbox("sharedfolder", "add", id, "--name", name, "--hostpath", directory.toString());
    }

    static ToolCommand addStorageController(String id) {
        return vbox("storagectl", id, "--name", STORAGE_CONTROLLER)
                .with("--add", "virtio", "--controller", "VirtIO", "--bootable", "on");
    }

    /** Creates a differencing disk on top of a base disk. */
    static ToolCommand cloneDisk(Path base, Path disk) {
        return vbox("createmedium", "disk", "--filename", disk.toString())
                .with("--diffparent", base.toString(), "--format", "VDI");
    }

    /**
     * Resizes a disk. The size is passed in bytes, because VBoxManage refuses a size in megabytes if it would grow the
     * disk a thousandfold, assuming a mistake.
     */
    static ToolCommand enlargeDisk(Path disk, long megabytes) {
        return vbox("modifymedium", "disk", disk.toString(), "--resizebyte", Long.toString(megabytes << 20));
    }

    static ToolCommand attachDisk(String id, Path disk) {
        return attach(id, 0, "hdd", disk.toString());
    }

    static ToolCommand attachSeed(String id, Path seed) {
        return attach(id, 1, "dvddrive", seed.toString());
    }

    static ToolCommand detachDisk(String id) {
        return attach(id, 0, "hdd", "none");
    }

    static ToolCommand detachSeed(String id) {
        return attach(id, 1, "dvddrive", "emptydrive");
    }

    private static ToolCommand attach(String id, int port, String type, String medium) {
        return vbox("storageattach", id, "--storagectl", STORAGE_CONTROLLER, "--port", Integer.toString(port))
                .with("--device", "0", "--type", type, "--medium", medium);
    }

    static ToolCommand unregisterSeed(Path seed) {
        return vbox("closemedium", "dvd", seed.toString());
    }

    static ToolCommand deleteDisk(Path disk) {
        return vbox("closemedium", "disk", disk.toString(), "--delete");
    }

    /**
     * Converts a raw image to a VDI disk. Clones refer to the disk by its UUID, which is always the same for the same
     * image.
     */
    static ToolCommand convert(Path raw, Path disk, String image) {
        return vbox("convertfromraw", raw.toString(), disk.toString(), "--format", "VDI", "--uuid", uuid(image))
                .withTimeout(LONG_TIMEOUT);
    }

    static ToolCommand start(String id) {
        return vbox("startvm", id, "--type", "headless");
    }

    static ToolCommand resume(String id) {
        return vbox("controlvm", id, "resume");
    }

    /** Requests a graceful shutdown. */
    static ToolCommand pressPowerButton(String id) {
        return vbox("controlvm", id, "acpipowerbutton");
    }

    static ToolCommand save(String id) {
        return vbox("controlvm", id, "savestate").withTimeout(LONG_TIMEOUT);
    }

    static ToolCommand discardSaved(String id) {
        return vbox("discardstate", id);
    }

    static ToolCommand powerOff(String id) {
        return vbox("controlvm", id, "poweroff");
    }

    /**
     * Removes a machine and its disks. If they include the last clone of a base disk, VirtualBox deletes the base disk
     * too.
     */
    static ToolCommand remove(String id) {
        return vbox("unregistervm", id, "--delete");
    }

    static ToolCommand vbox(String... args) {
        return ToolCommand.of("VBoxManage", args);
    }
}
