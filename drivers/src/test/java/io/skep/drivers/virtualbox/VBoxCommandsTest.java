package io.skep.drivers.virtualbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.HostTag;
import io.skep.drivers.vm.NoCloudSeed;
import io.skep.drivers.vm.VmSettings;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the exact command line of every VBoxManage command. */
class VBoxCommandsTest {

    private static final HostTag TAG =
            new HostTag(new Ownership("shop", "0b1c"), Address.ofKey("host", "worker", "charlie"), "charlie");
    private static final String ID = VBoxCommands.idOf(TAG);

    private static VirtualBoxSettings settings(Map<String, Value> settings) {
        return VirtualBoxSettings.of(Entries.of(settings));
    }

    private static String configureHardware(Map<String, Value> settings) {
        VirtualBoxSettings parsed = settings(settings);
        NoCloudSeed.NetworkConfig lan = parsed.vmSettings().networkConfig("192.168.94.11");
        return VBoxCommands.configureHardware(
                        "ID", parsed, lan, "skep-shop", 22222, Path.of("/vms/shop-charlie/console.log"))
                .toString();
    }

    @Test
    void derives_the_machine_id_from_the_owner_and_address() {
        assertThat(ID).isEqualTo(VBoxCommands.idOf(TAG)).matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
        HostTag other = new HostTag(new Ownership("shop", "other"), TAG.address(), TAG.name());
        assertThat(VBoxCommands.idOf(other)).isNotEqualTo(ID);
        assertThat(VBoxCommands.create("shop-charlie", "ID"))
                .hasToString("VBoxManage createvm --name shop-charlie --uuid ID --ostype Linux_64 --register");
    }

    @Test
    void a_machine_gets_virtio_devices_and_the_network_of_its_topology() {
        assertThat(configureHardware(Map.of()))
                .isEqualTo("VBoxManage modifyvm ID --rtc-use-utc on --graphicscontroller vmsvga --vram 16"
                        + " --audio-enabled off --uart1 0x3F8 4 --uart-mode1 file /vms/shop-charlie/console.log"
                        + " --nic1 nat --nic-type1 virtio --mac-address1 0653c0a85e0b"
                        + " --nat-net1 198.51.100.0/24 --natpf1 ssh,tcp,127.0.0.1,22222,,22"
                        + " --nic2 intnet --intnet2 skep-shop --nic-type2 virtio --mac-address2 0253c0a85e0b");
        assertThat(VBoxCommands.addStorageController("ID"))
                .hasToString("VBoxManage storagectl ID --name disks --add virtio --controller VirtIO --bootable on");
    }

    @Test
    void forwards_published_ports_and_uses_a_host_only_interface_instead_of_the_internal_network() {
        Map<String, Value> settings = Map.of(
                "publish_ports", Values.texts(List.of("8080:80", "53:53/udp")), "adapter", Values.text("vboxnet0"));
        assertThat(configureHardware(settings))
                .contains(" --natpf1 port-8080-80,tcp,,8080,,80 --natpf1 port-53-53-udp,udp,,53,,53 ")
                .contains(" --nic2 hostonly --host-only-adapter2 vboxnet0 ")
                .doesNotContain("intnet");
    }

    @Test
    void the_nat_network_avoids_the_subnet_of_the_hosts() {
        assertThat(configureHardware(Map.of("subnet", Values.text("198.51.100.0/25"))))
                .contains(" --nat-net1 203.0.113.0/24 ");
    }

    @Test
    void a_disk_is_an_enlarged_clone_of_the_base_disk() {
        Path base = Path.of("/cache/0123.vdi");
        Path disk = Path.of("/vms/my shop/disk.vdi");
        assertThat(VBoxCommands.convert(Path.of("/cache/0123.raw"), base, "0123")
                        .toString())
                .startsWith("VBoxManage convertfromraw /cache/0123.raw /cache/0123.vdi --format VDI --uuid ");
        assertThat(VBoxCommands.cloneDisk(base, disk))
                .hasToString("VBoxManage createmedium disk --filename '/vms/my shop/disk.vdi'"
                        + " --diffparent /cache/0123.vdi --format VDI");
        assertThat(VBoxCommands.enlargeDisk(disk, 20480))
                .hasToString("VBoxManage modifymedium disk '/vms/my shop/disk.vdi' --resizebyte 21474836480");
        assertThat(VBoxCommands.attachDisk("ID", disk))
                .hasToString("VBoxManage storageattach ID --storagectl disks --port 0 --device 0 --type hdd"
                        + " --medium '/vms/my shop/disk.vdi'");
        assertThat(VBoxCommands.deleteDisk(disk))
                .hasToString("VBoxManage closemedium disk '/vms/my shop/disk.vdi' --delete");
    }

    @Test
    void names_a_shared_folder_after_its_mount_point() {
        assertThat(VBoxCommands.addSharedFolder(
                        "ID", VirtualBoxSettings.shareName("/src/app"), Path.of("/home/me/app")))
                .hasToString("VBoxManage sharedfolder add ID --name src-app --hostpath /home/me/app");
    }

    @Test
    void the_failure_reason_is_the_first_error_rather_than_a_warning() {
        CommandResult output =
                new CommandResult(1, "WARNING: The character device /dev/vboxdrv does not exist.\n", """
                VBoxManage: error: Could not find a registered machine named 'nope'
                VBoxManage: error: Details: code VBOX_E_OBJECT_NOT_FOUND (0x80bb0001)
                """);
        assertThat(VBoxManage.failureReason(output)).isEqualTo("Could not find a registered machine named 'nope'");
    }

    @Test
    void settings_have_defaults_and_are_validated() {
        VmSettings defaults = settings(Map.of()).vmSettings();
        assertThat(defaults.cpus()).isEqualTo(1);
        assertThat(defaults.memoryMb()).isEqualTo(1024);
        assertThat(defaults.diskMb()).isEqualTo(20480);
        assertThat(defaults.image().source()).endsWith("debian-13-genericcloud-amd64.qcow2");
        assertThat(VirtualBoxSettings.validate(Entries.of(Map.of(
                        "subnet", Values.text("10.0.0.1/24"),
                        "memory", Values.number(1 << 20),
                        "disk", Values.number(1_500_000_000),
                        "publish_ports", Values.texts(List.of("80")),
                        "folders", Values.textEntries(Map.of("src", "."))))))
                .hasSize(5);
    }
}
