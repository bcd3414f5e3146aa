package io.skep.plans.testing;

/** The name server that {@code ./dev} starts for test hosts. It knows the package mirrors, and no other name. */
public final class TestNameServer {

    private TestNameServer() {}

    /** Returns its address, for a host that the lab driver does not create. That driver reads the same variable. */
    public static String address() {
        String address = System.getenv("SKEP_LAB_DNS");
        if (address == null) {
            throw new IllegalStateException(
                    "No name server for test hosts: the variable SKEP_LAB_DNS is not set. Run `./dev full`.");
        }
        return address;
    }
}
