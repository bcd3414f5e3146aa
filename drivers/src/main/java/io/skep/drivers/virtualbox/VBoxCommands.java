package io.skep.drivers.virtualbox;

import io.skep.drivers.HostTag;
import io.skep.drivers.vm.NoCloudSeed;
import io.skep.drivers.vm.VmSettings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Every VBoxManage command of this driver, as of VirtualBox 7. Pure. */
final class VBoxCommands {

    static final String DISKS = "disks";
    static final String SSH = "ssh";

    private static final Duration LONG = Duration.ofMinutes(20);

    private VBoxCommands() {}

    /** What identifies a host's machine from the moment it exists, before it bears any mark. */
    static String idOf(HostTag tag) {
        String text = tag.owner().topology() + "\n" + tag.owner().lineage() + "\n" + tag.address();
        return uuid(text);
    }

    private static String uuid(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    static VBoxCommand version() {
        return VBoxCommand.of("--version");
    }

    /** Every machine, a line each: {@code "shop-alpha" {uuid}}. */
    static VBoxCommand machines() {
        return VBoxCommand.of("list", "vms");
    }

    static VBoxCommand facts(String id) {
        return VBoxCommand.of("showvminfo", id, "--machinereadable");
    }

    static VBoxCommand marks(String id) {
        return VBoxCommand.of("getextradata", id, "enumerate");
    }

    static VBoxCommand mark(String id, String key, String value) {
        return VBoxCommand.of("setextradata", id, key, value);
    }

    static VBoxCommand create(String name, String id) {
        return VBoxCommand.of("createvm", "--name", name, "--uuid", id, "--ostype", "Linux_64", "--register");
    }

    /** Processors and memory, which may change while the machine does not run. */
    static VBoxCommand resize(String id, VmSettings size) {
        return VBoxCommand.of(
                "modifyvm", id, "--cpus", Long.toString(size.cpus()), "--memory", Long.toString(size.memory()));
    }

    /**
     * The rest of the machine. Cloud images have drivers for virtio and write to a serial port, without which some do not start.
     *
     * @param network among the topology's hosts
     * @param console file that the serial port writes to
     */
    static VBoxCommand equip(
            String id, VirtualBoxSettings settings, NoCloudSeed.Lan lan, String network, int sshPort, Path console) {
        List<String> words = new ArrayList<>(List.of("modifyvm", id, "--rtc-use-utc", "on", "--graphicscontroller"));
        words.addAll(List.of("vmsvga", "--vram", "16", "--audio-enabled", "off"));
        words.addAll(List.of("--uart1", "0x3F8", "4", "--uart-mode1", "file", console.toString()));
        words.addAll(List.of("--nic1", "nat", "--nic-type1", "virtio", "--mac-address1", letters(lan.outside())));
        words.addAll(List.of("--natpf1", rule(SSH, sshPort + ":22")));
        settings.machine().publish().forEach(port -> words.addAll(List.of("--natpf1", rule("port " + port, port))));
        settings.adapter()
                .ifPresentOrElse(
                        name -> words.addAll(List.of("--nic2", "hostonly", "--host-only-adapter2", name)),
                        () -> words.addAll(List.of("--nic2", "intnet", "--intnet2", network)));
        words.addAll(List.of("--nic-type2", "virtio", "--mac-address2", letters(lan.inside())));
        return new VBoxCommand(words, Duration.ofMinutes(2));
    }

    private static String letters(String hardware) {
        return hardware.replace(":", "");
    }

    /** SSH is for this machine only; what is published is for all, as a container's ports are. */
    private static String rule(String name, String port) {
        String[] parts = port.split("[:/]", 3);
        String protocol = parts.length == 3 ? parts[2] : "tcp";
        String at = name.equals(SSH) ? "127.0.0.1" : "";
        return String.join(",", name.replaceAll("[^A-Za-z0-9]", "-"), protocol, at, parts[0], "", parts[1]);
    }

    static VBoxCommand forgetSshPort(String id) {
        return VBoxCommand.of("modifyvm", id, "--natpf1", "delete", SSH);
    }

    static VBoxCommand sshPort(String id, int port) {
        return VBoxCommand.of("modifyvm", id, "--natpf1", rule(SSH, port + ":22"));
    }

    static VBoxCommand hostOnlyInterfaces() {
        return VBoxCommand.of("list", "hostonlyifs");
    }

    static VBoxCommand createHostOnly() {
        return VBoxCommand.of("hostonlyif", "create");
    }

    static VBoxCommand addressHostOnly(String adapter, String address) {
        return VBoxCommand.of("hostonlyif", "ipconfig", adapter, "--ip", address, "--netmask", "255.255.255.0");
    }

    static VBoxCommand share(String id, String name, Path folder) {
        return VBoxCommand.of("sharedfolder", "add", id, "--name", name, "--hostpath", folder.toString());
    }

    static VBoxCommand addDisks(String id) {
        return VBoxCommand.of(
                "storagectl", id, "--name", DISKS, "--add", "virtio", "--controller", "VirtIO", "--bootable", "on");
    }

    /** A disk that holds only what differs from the one it is a clone of. */
    static VBoxCommand cloneDisk(Path base, Path disk) {
        return VBoxCommand.of(
                "createmedium",
                "disk",
                "--filename",
                disk.toString(),
                "--diffparent",
                base.toString(),
                "--format",
                "VDI");
    }

    /** In bytes: megabytes that make a disk a thousand times as large are refused as a slip. */
    static VBoxCommand enlargeDisk(Path disk, long megabytes) {
        return VBoxCommand.of("modifymedium", "disk", disk.toString(), "--resizebyte", Long.toString(megabytes << 20));
    }

    static VBoxCommand attachDisk(String id, Path disk) {
        return attach(id, 0, "hdd", disk.toString());
    }

    static VBoxCommand attachSeed(String id, Path seed) {
        return attach(id, 1, "dvddrive", seed.toString());
    }

    static VBoxCommand detachDisk(String id) {
        return attach(id, 0, "hdd", "none");
    }

    static VBoxCommand detachSeed(String id) {
        return attach(id, 1, "dvddrive", "emptydrive");
    }

    private static VBoxCommand attach(String id, int port, String type, String medium) {
        return VBoxCommand.of(
                "storageattach",
                id,
                "--storagectl",
                DISKS,
                "--port",
                Integer.toString(port),
                "--device",
                "0",
                "--type",
                type,
                "--medium",
                medium);
    }

    static VBoxCommand forgetSeed(Path seed) {
        return VBoxCommand.of("closemedium", "dvd", seed.toString());
    }

    static VBoxCommand deleteDisk(Path disk) {
        return VBoxCommand.of("closemedium", "disk", disk.toString(), "--delete");
    }

    /** Makes a disk of another one's bare content; its clones know it by an id, which is the same for the same image. */
    static VBoxCommand convert(Path raw, Path disk, String image) {
        return VBoxCommand.of(
                        "convertfromraw", raw.toString(), disk.toString(), "--format", "VDI", "--uuid", uuid(image))
                .within(LONG);
    }

    static VBoxCommand start(String id) {
        return VBoxCommand.of("startvm", id, "--type", "headless");
    }

    static VBoxCommand resume(String id) {
        return VBoxCommand.of("controlvm", id, "resume");
    }

    /** Asks the system to end in order. */
    static VBoxCommand powerButton(String id) {
        return VBoxCommand.of("controlvm", id, "acpipowerbutton");
    }

    static VBoxCommand save(String id) {
        return VBoxCommand.of("controlvm", id, "savestate").within(LONG);
    }

    static VBoxCommand discardSaved(String id) {
        return VBoxCommand.of("discardstate", id);
    }

    static VBoxCommand powerOff(String id) {
        return VBoxCommand.of("controlvm", id, "poweroff");
    }

    /** Removes a machine with its disks; where the last clone is among them, the disk that it is a clone of goes too. */
    static VBoxCommand remove(String id) {
        return VBoxCommand.of("unregistervm", id, "--delete");
    }
}
