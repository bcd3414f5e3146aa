package io.skep.provision.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.fake.FakeHost;
import io.skep.provision.problem.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PreflightChecksTest {

    private static final Address HOST = Address.of("host", "a");

    @Test
    void a_file_system_is_an_error_only_if_the_storage_driver_does_not_support_it() {
        assertThat(findings(Entries.NONE))
                .extracting(Problem::message)
                .containsExactly("the engine's data root would be on nfs4, which overlay2 does not support");
        assertThat(findings(withStorageDriver("overlay2"))).hasSize(1).allMatch(Problem::isError);
        assertThat(findings(withStorageDriver("vfs"))).isEmpty();
    }

    @Test
    void a_kernel_without_ip_vs_is_reported_only_if_a_service_may_need_it() {
        Entries attached = Entries.NONE.with("networks", Values.texts(List.of("front")));
        Entries dnsrr = attached.with("endpoint_mode", Values.text("dnsrr"));
        Entries published =
                Entries.NONE.with("port", new Value.Items(List.of(Entries.NONE.with("published", Values.number(80)))));
        Address service = Address.of("service", "web");

        assertThat(findings(service, dnsrr, "missing ip_vs\n")).isEmpty();
        assertThat(findings(service, Entries.NONE, "missing ip_vs\n")).isEmpty();
        assertThat(findings(service, attached, "missing ip_vs\n")).hasSize(1);
        assertThat(findings(service, published, "missing ip_vs\n")).hasSize(1);
        assertThat(findings(service, dnsrr, "missing vxlan\n")).hasSize(1);
        assertThat(findings(HOST.engine(), Entries.NONE, "missing ip_vs\n")).hasSize(1);
    }

    /** Returns the findings for a host that gets its first engine, with the data root on NFS. */
    private static List<Problem> findings(Entries engine) {
        return findings(HOST.engine(), engine, "type nfs4\n");
    }

    private static List<Problem> findings(Address address, Entries spec, String inspection) {
        Resource resource = new Resource(address, spec, new TreeSet<>(), "main.hcl:1:1");
        TreeSet<Address> hosts = new TreeSet<>(List.of(HOST));
        CheckedHost checked =
                new CheckedHost("a", new FakeHost(), HostInspection.parse(inspection, Duration.ZERO), List.of());
        return new PreflightChecks(
                        new HostRequirements(new TreeMap<>(Map.of(address, resource))),
                        new AffectedHosts(hosts, hosts, hosts, new TreeSet<>()),
                        new TreeMap<>(Map.of(HOST, checked)))
                .checkEachHost();
    }

    private static Entries withStorageDriver(String driver) {
        return Entries.NONE.with("storage_driver", Values.text(driver));
    }
}
