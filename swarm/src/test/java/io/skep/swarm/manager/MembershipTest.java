package io.skep.swarm.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.Fleet;
import org.junit.jupiter.api.Test;

/** Tests which engines can report on the swarm. */
class MembershipTest {

    @Test
    void reading_the_swarm_from_a_non_manager_fails_with_a_retryable_error() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");

        assertThat(Membership.ofManager(HostEngines.reader(fleet.context, host("a")))
                        .clusterId())
                .isNotEmpty();
        assertThatExceptionOfType(RemoteException.class)
                .isThrownBy(() -> Membership.ofManager(HostEngines.reader(fleet.context, host("b"))))
                .withMessageContaining("is no longer a working manager of the swarm")
                .satisfies(error -> assertThat(error.retryable())
                        .as("another manager is tried")
                        .isTrue());
    }

    private static Address host(String name) {
        return Fleet.node(name).as("host");
    }
}
