package io.skep.cli.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import org.junit.jupiter.api.Test;

class SshHostConnectionsTest {
    @Test
    void waits_longer_only_for_the_first_connection_to_a_booting_host() {
        Address booting = Address.of("host", "new");
        try (SshHostConnections connections = new SshHostConnections()) {
            connections.expectBoot(booting);

            assertThat(connections.timeoutFor(booting)).hasMinutes(5);
            assertThat(connections.timeoutFor(Address.of("host", "old"))).hasSeconds(60);

            assertThatThrownBy(() -> connections.connect(booting, Entries.NONE)).isInstanceOf(RemoteException.class);
            assertThat(connections.timeoutFor(booting)).hasSeconds(60);
        }
    }
}
