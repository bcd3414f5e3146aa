package io.skep.drivers.hetzner;

import io.skep.drivers.contract.CloudSwarmContract;
import io.skep.drivers.contract.MockCloud;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("clouds")
class HetznerSwarmTest extends CloudSwarmContract {
    HetznerSwarmTest() {
        super("hetzner", """
                location = "fsn1"
                ssh_from = ["198.51.100.7/32"]
                """);
    }

    @Override
    protected MockCloud openCloud() throws IOException {
        return new FakeHetzner();
    }
}
