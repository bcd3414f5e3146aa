package io.skep.drivers.generic;

import io.skep.drivers.Driver;
import io.skep.drivers.contract.HostContract;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;

/** Runs the driver contract against the generic driver. A local listening socket stands in for the machine. */
class GenericContractTest extends HostContract {
    private final ServerSocket machine = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    GenericContractTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        machine.close();
    }

    @Override
    protected Driver driver() {
        return new GenericDriver();
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of("address", Values.text("127.0.0.1"), "port", Values.number(machine.getLocalPort()));
    }
}
