package io.skep.drivers.aws;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.BlockDeviceMapping;
import software.amazon.awssdk.services.ec2.model.EbsBlockDevice;
import software.amazon.awssdk.services.ec2.model.Image;

/** Describes the EBS volumes of a new host. They are deleted when the instance terminates. */
record BlockDevices(AwsSettings settings) {

    private static final int DEFAULT_ROOT_GIB = 16;
    private static final String DATA_DEVICE = "/dev/sdf";

    List<BlockDeviceMapping> mappingsFor(Image image) {
        List<BlockDeviceMapping> disks = new ArrayList<>();
        disks.add(disk(
                image.rootDeviceName(),
                settings.gibibytes("disk_size").orElseGet(() -> Math.max(DEFAULT_ROOT_GIB, rootSizeOf(image)))));
        settings.gibibytes("data_size").ifPresent(size -> disks.add(disk(DATA_DEVICE, size)));
        return disks;
    }

    /**
     * Returns the first-boot script that formats the data disk and mounts the engine's directories on it, or empty if
     * the host has no data disk. The device name depends on the instance type, so the script looks for a blank disk of
     * the right size.
     */
    Optional<String> dataDiskScript() {
        return settings.gibibytes("data_size").map(size -> """
                #!/bin/sh
                set -eu
                for name in $(lsblk --bytes --nodeps --noheadings --output NAME,SIZE | awk '$2 == %d { print $1 }'); do
                    [ -z "$(lsblk --noheadings --output FSTYPE,PARTTYPE "/dev/$name" | tr -d ' \\n')" ] || continue
                    mkfs.ext4 -q -L skep-data "/dev/$name"
                    break
                done
                mkdir -p /srv/skep-data
                echo 'LABEL=skep-data /srv/skep-data ext4 defaults,nofail 0 2' >> /etc/fstab
                mount /srv/skep-data
                for folder in docker containerd; do
                    mkdir -p "/srv/skep-data/$folder" "/var/lib/$folder"
                    echo "/srv/skep-data/$folder /var/lib/$folder none bind,nofail,x-systemd.requires-mounts-for=/srv/skep-data 0 0" >> /etc/fstab
                    mount "/var/lib/$folder"
                done
                """.formatted((long) size << 30));
    }

    private BlockDeviceMapping disk(String device, int size) {
        EbsBlockDevice.Builder disk = EbsBlockDevice.builder()
                .volumeSize(size)
                .volumeType(settings.text("disk_type").orElse("gp3"))
                .encrypted(settings.isDiskEncrypted())
                .deleteOnTermination(true);
        settings.number("disk_iops").ifPresent(disk::iops);
        settings.number("disk_throughput").ifPresent(disk::throughput);
        settings.text("disk_key").ifPresent(disk::kmsKeyId);
        return BlockDeviceMapping.builder().deviceName(device).ebs(disk.build()).build();
    }

    private static int rootSizeOf(Image image) {
        return image.blockDeviceMappings().stream()
                .filter(mapping -> mapping.deviceName().equals(image.rootDeviceName()))
                .map(BlockDeviceMapping::ebs)
                .filter(disk -> disk != null && disk.volumeSize() != null)
                .mapToInt(EbsBlockDevice::volumeSize)
                .findFirst()
                .orElse(0);
    }
}
