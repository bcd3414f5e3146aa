package io.skep.drivers.jclouds;

import io.skep.drivers.contract.CloudSwarmContract;
import io.skep.drivers.contract.MockCloud;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("clouds")
class JcloudsSwarmTest extends CloudSwarmContract {
    JcloudsSwarmTest() {
        super("jclouds", """
                provider        = "openstack-nova"
                image           = "Debian*"
                security_groups = ["swarm"]
                """);
    }

    @Override
    protected MockCloud openCloud() throws IOException {
        return new FakeNovaServer();
    }
}
