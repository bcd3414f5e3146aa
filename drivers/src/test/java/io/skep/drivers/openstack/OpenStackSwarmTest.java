package io.skep.drivers.openstack;

import io.skep.drivers.contract.CloudSwarmContract;
import io.skep.drivers.contract.MockCloud;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("clouds")
class OpenStackSwarmTest extends CloudSwarmContract {
    OpenStackSwarmTest() {
        super("openstack", """
                image         = "debian-13*"
                floating_pool = "world"
                ssh_from      = ["198.51.100.7/32"]
                """);
    }

    @Override
    protected MockCloud openCloud() throws IOException {
        return new FakeOpenStack();
    }
}
