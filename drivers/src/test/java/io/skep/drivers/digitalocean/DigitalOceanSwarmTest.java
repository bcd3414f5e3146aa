package io.skep.drivers.digitalocean;

import io.skep.drivers.contract.CloudExampleContract;
import io.skep.drivers.contract.CloudVendor;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("clouds")
class DigitalOceanSwarmTest extends CloudExampleContract<FakeDigitalOcean> {

    private static final MachineSize LARGER = new MachineSize("size", "s-2vcpu-4gb");

    DigitalOceanSwarmTest() {
        super("digitalocean", CloudVendor.DIGITALOCEAN, List.of("manager", "worker-1", "worker-2"), LARGER);
    }

    @Override
    protected FakeDigitalOcean openCloud() throws IOException {
        return new FakeDigitalOcean();
    }

    @Override
    protected MachineSize refuseSize(FakeDigitalOcean cloud) {
        cloud.sellOut(LARGER.value());
        return LARGER;
    }
}
