package io.skep.drivers.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks the settings that all cloud drivers share, on one host of a mock cloud. */
public record CloudAccessChecks(Driver driver, Sites sites, Map<String, Value> settings) {
    /** Returns the settings of a host that listens on port 2222 behind the topology's host {@code gate}. */
    public Map<String, Value> behindGate() {
        Map<String, Value> merged = new TreeMap<>(settings);
        merged.remove("ssh_from");
        merged.put("port", Values.number(2222));
        merged.put("jump", Values.textEntries(Map.of("host", "gate")));
        return merged;
    }

    /** Moves a host behind an external jump host and then behind {@code gate}, where it stays. */
    public void assertJumpHostAndPortChangeInPlace() throws Exception {
        Found direct = create(settings);
        Endpoint before = direct.endpoint().orElseThrow();
        assertThat(before.port()).isEqualTo(22);
        assertThat(before.via()).isEmpty();

        Map<String, Value> external = new TreeMap<>(settings);
        external.put(
                "jump",
                Values.textEntries(Map.of("address", "gate.example", "key", "id", "host_key", "ssh-ed25519 AAAA")));
        Endpoint gate = new Endpoint(
                "gate.example",
                22,
                before.user(),
                Optional.of(sites.site(external).path("id")),
                new HostTrust.PublicKey("ssh-ed25519 AAAA"));
        assertThat(create(external).endpoint().flatMap(Endpoint::via)).contains(new Jump.Machine("gate.example", gate));

        Found moved = create(behindGate());
        Endpoint after = moved.endpoint().orElseThrow();
        assertThat(moved.id()).isEqualTo(direct.id());
        assertThat(after.address()).isEqualTo(direct.privateAddress().orElse(before.address()));
        assertThat(after.port()).isEqualTo(2222);
        assertThat(after.via()).contains(new Jump.OfTopology("host.gate"));
        assertThat(after.trust()).isEqualTo(before.trust());
        assertThat(moved.privateAddress()).isEmpty();

        Entries invalid = Entries.of(settings)
                .with("port", Values.number(65536))
                .with("jump", Values.textEntries(Map.of("user", "ada")));
        assertThat(driver.problems(invalid))
                .satisfiesExactly(
                        problem -> assertThat(problem).startsWith("port 65536"),
                        problem -> assertThat(problem).startsWith("jump: set exactly one"));
    }

    /** Creates a host without a public address, and checks that a listing finds it as it is. */
    public Found createPrivate() throws Exception {
        Map<String, Value> hidden = behindGate();
        hidden.put("public_address", Values.bool(false));
        Found host = create(hidden);
        assertThat(create(hidden)).isEqualTo(host);

        Found listed = driver.listHosts(sites.site(Map.of())).getFirst().host();
        assertThat(listed.endpoint().map(Endpoint::address))
                .contains(host.endpoint().orElseThrow().address());
        assertThat(listed.settings().get("public_address")).isEqualTo(Values.bool(false));
        return host;
    }

    private Found create(Map<String, Value> values) throws Exception {
        assertThat(driver.problems(Entries.of(values))).isEmpty();
        Found host = driver.create(sites.site(values), sites.tag("alpha"));
        assertThat(host.ready()).isTrue();
        assertThat(driver.find(sites.site(values), sites.tag("alpha"))).contains(host);
        return host;
    }
}
