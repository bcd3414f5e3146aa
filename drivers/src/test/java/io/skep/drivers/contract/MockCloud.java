package io.skep.drivers.contract;

import java.util.Map;

/** A mock of a cloud's API that skep can use as a separate process, and whose machines can be real hosts. */
public interface MockCloud extends AutoCloseable {

    /** Runs the machines of a mock cloud. The mock may call it from any thread, and holds no lock while it does. */
    interface Guests {

        /** The addresses of a machine. skep connects to port 22 of the public one. */
        record Addresses(String publicAddress, String privateAddress) {}

        /**
         * Starts a machine's first boot, and returns without waiting for it.
         *
         * @param firstBoot the user data as the guest would download it or, on Google Cloud, the start-up script
         */
        Addresses boot(String name, byte[] firstBoot);

        void remove(String name);
    }

    /** Returns the variables that give skep the mock's URL and credentials. */
    Map<String, String> environment();

    /** Returns the number of objects that skep has created and not deleted. */
    int objects();

    /** Boots every machine that is created from now on as a guest, reports its addresses, and removes it on deletion. */
    void runMachinesOn(Guests guests);

    @Override
    void close();
}
