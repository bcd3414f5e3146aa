package io.skep.drivers.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.contract.CloudExampleContract;
import io.skep.drivers.contract.CloudVendor;
import io.skep.drivers.contract.LabGuests;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("clouds")
class AwsSwarmTest extends CloudExampleContract<MockEc2> {

    private static final MachineSize LARGER = new MachineSize("instance_type", "m5.xlarge");

    private final MockEc2 ec2 = new MockEc2();

    AwsSwarmTest() {
        super("aws", CloudVendor.AWS, List.of("manager-1", "manager-2", "manager-3", "worker-1", "worker-2"), LARGER);
    }

    @Override
    protected MockEc2 openCloud() {
        return ec2;
    }

    /** The first key stays in use, because the metadata service does not answer a container on a bridge. */
    @Override
    protected void assertHostKeyIsSecret(LabGuests guests, String name) {
        assertThat(ec2.launches())
                .isNotEmpty()
                .allSatisfy(launch -> assertThat(launch)
                        .containsEntry("MetadataOptions.HttpTokens", "required")
                        .containsEntry("MetadataOptions.HttpPutResponseHopLimit", "1"));
    }

    /** The emulator's offerings, which were recorded from AWS, have this type in the zones b and c only. */
    @Override
    protected MachineSize refuseSize(MockEc2 cloud) {
        return new MachineSize("instance_type", "c8i.large");
    }

    @Override
    protected Map<String, String> refusedSettings() {
        return Map.of("zones", "[\"a\"]");
    }
}
