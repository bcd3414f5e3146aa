package io.skep.drivers.digitalocean;

import io.skep.drivers.contract.CloudSwarmContract;
import io.skep.drivers.contract.MockCloud;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

@Tag("slow")
@Tag("clouds")
class DigitalOceanSwarmTest extends CloudSwarmContract {
    DigitalOceanSwarmTest() {
        super("digitalocean", """
                region   = "fra1"
                ssh_from = ["198.51.100.7/32"]
                """);
    }

    @Override
    protected MockCloud openCloud() throws IOException {
        return new FakeDigitalOcean();
    }
}
