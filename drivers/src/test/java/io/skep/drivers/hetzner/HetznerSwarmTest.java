package io.skep.drivers.hetzner;

import io.skep.drivers.contract.CloudExampleContract;
import io.skep.drivers.contract.CloudVendor;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("clouds")
class HetznerSwarmTest extends CloudExampleContract<FakeHetzner> {

    private static final MachineSize LARGER = new MachineSize("server_type", "cx33");

    HetznerSwarmTest() {
        super("hetzner", CloudVendor.HETZNER, List.of("manager", "worker-1", "worker-2"), LARGER);
    }

    @Override
    protected FakeHetzner openCloud() throws IOException {
        return new FakeHetzner();
    }

    @Override
    protected MachineSize refuseSize(FakeHetzner cloud) {
        cloud.sellOut(LARGER.value());
        return LARGER;
    }
}
