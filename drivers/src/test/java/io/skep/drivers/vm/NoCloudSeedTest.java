package io.skep.drivers.vm;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.net.Cidr;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the cloud-init seed disk by parsing it as ISO 9660, and the addresses that it contains. */
class NoCloudSeedTest {

    private static final NoCloudSeed SEED = new NoCloudSeed(
            "id-1",
            "alpha",
            "#cloud-config\n" + "# long\n".repeat(1000),
            new NoCloudSeed.NetworkConfig("06:53:c0:a8:5e:0b", "02:53:c0:a8:5e:0b", "192.168.94.11/24"));

    /** Returns the files in the root directory of an ISO image. */
    static Map<String, String> files(byte[] image) {
        ByteBuffer bytes = ByteBuffer.wrap(image).order(ByteOrder.LITTLE_ENDIAN);
        int root = bytes.getInt(16 * 2048 + 156 + 2) * 2048;
        Map<String, String> files = new TreeMap<>();
        for (int offset = root; bytes.get(offset) != 0; offset += bytes.get(offset)) {
            String name = new String(image, offset + 33, bytes.get(offset + 32), StandardCharsets.US_ASCII);
            if ((bytes.get(offset + 25) & 2) == 0) {
                int sector = bytes.getInt(offset + 2);
                files.put(name, new String(image, sector * 2048, bytes.getInt(offset + 10), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    @Test
    void builds_a_cidata_volume_with_three_files() {
        byte[] image = SEED.image();

        assertThat(new String(image, 16 * 2048 + 1, 5, StandardCharsets.US_ASCII))
                .isEqualTo("CD001");
        assertThat(new String(image, 16 * 2048 + 40, 32, StandardCharsets.US_ASCII).strip())
                .isEqualTo("cidata");
        assertThat(image.length).isEqualTo(ByteBuffer.wrap(image).getInt(16 * 2048 + 84) * 2048);
        assertThat(files(image)).containsOnlyKeys("meta-data", "network-config", "user-data");
        assertThat(files(image)).containsEntry("user-data", SEED.userData());
        assertThat(files(image).get("meta-data")).isEqualTo("instance-id: id-1\nlocal-hostname: alpha\n");
        assertThat(files(image).get("network-config")).contains("192.168.94.11/24");
        assertThat(SEED.image()).isEqualTo(image);
    }

    @Test
    void assigns_the_lowest_free_address_in_a_subnet() {
        Cidr subnet = VmAddresses.parseSubnet("192.168.94.0/24").orElseThrow();
        assertThat(VmAddresses.firstFree(subnet, List.of())).isEqualTo("192.168.94.11");
        assertThat(VmAddresses.firstFree(subnet, List.of("192.168.94.11", "192.168.94.12")))
                .isEqualTo("192.168.94.13");
        assertThat(VmAddresses.firstFree(
                        VmAddresses.parseSubnet("10.0.0.248/29").orElseThrow(), List.of("10.0.0.249")))
                .isEqualTo("10.0.0.250");
        assertThat(List.of("10.0.0.1/24", "10.0.0.0/30", "10.0.0.256/24", "x"))
                .allSatisfy(text -> assertThat(VmAddresses.parseSubnet(text)).isEqualTo(Optional.empty()));
        assertThat(VmAddresses.mac(0, "192.168.94.11")).isEqualTo("02:53:c0:a8:5e:0b");
    }
}
