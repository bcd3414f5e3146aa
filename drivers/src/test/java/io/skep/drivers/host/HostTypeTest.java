package io.skep.drivers.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.FakeDriverContext;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.fake.FakeDriver;
import io.skep.drivers.fake.FakeMachines;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.apply.Ownership;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HostTypeTest {

    private static final Address ALPHA = Address.of("host", "alpha");

    private final FakeMachines machines = new FakeMachines();
    private final FakeDriverContext context = new FakeDriverContext();
    private final HostType type = new HostType();

    @BeforeEach
    void register_the_fake_driver() {
        Drivers.register(new FakeDriver(machines));
    }

    private static EvaluatedBlock block(Address address, String driver, Entries settings) {
        Entries body = Entries.of(Map.of("driver", Entries.of(Map.of(driver, settings))));
        SourceRange range = new SourceRange("main.hcl", new SourcePosition(3, 1, 0), new SourcePosition(3, 5, 4));
        return new EvaluatedBlock(
                address, body, new TreeMap<>(), new TreeSet<>(), range, new Diagnostics(), Beside.NOTHING);
    }

    private static Entries desiredSpec(String... settings) {
        TreeMap<String, String> values = new TreeMap<>();
        for (int index = 0; index < settings.length; index += 2) {
            values.put(settings[index], settings[index + 1]);
        }
        return HostType.resource(block(ALPHA, "fake", Values.textEntries(values)))
                .spec();
    }

    private Entries create(Entries spec) throws Exception {
        return onlyStep(new Change.Create(ALPHA, spec, false)).run(context);
    }

    private Step onlyStep(Change change) {
        FakePlanContext plan = new FakePlanContext();
        List<Step> steps = switch (change) {
            case Change.Create create -> type.createSteps(create, plan);
            case Change.Update update -> type.updateSteps(update, plan);
            default -> type.deleteSteps((Change.Delete) change, plan);
        };
        assertThat(steps).hasSize(1);
        return steps.getFirst();
    }

    private Observed refresh(Optional<Entries> desired, Optional<Entries> stored) throws Exception {
        return type.read(context, new RefreshTarget(ALPHA, desired, stored, Entries.NONE));
    }

    private Observed adopt(int port, String id) throws Exception {
        Entries settings = Entries.of(Map.of("address", Values.text("127.0.0.1"), "port", Values.number(port)));
        Entries spec = HostType.resource(block(ALPHA, "generic", settings)).spec();
        return type.readForImport(
                        context, new RefreshTarget(ALPHA, Optional.of(spec), Optional.empty(), Entries.NONE), id)
                .orElseThrow();
    }

    @Test
    void imports_a_machine_that_responds_at_its_address() throws Exception {
        int port;
        try (java.net.ServerSocket machine = new java.net.ServerSocket(0)) {
            port = machine.getLocalPort();

            assertThat(adopt(port, "127.0.0.1")).isInstanceOf(Observed.Present.class);
            assertThat(adopt(port, "10.0.0.1")).isInstanceOf(Observed.Foreign.class);
        }
        assertThat(adopt(port, "127.0.0.1")).isInstanceOf(Observed.Unreachable.class);
    }

    @Test
    void cannot_move_or_import_a_host_that_its_driver_identifies_by_resource_address() throws Exception {
        Address other = Address.of("host", "beta");
        Entries generic = HostType.resource(block(ALPHA, "generic", Values.textEntries(Map.of("address", "h"))))
                .spec();

        assertThat(type.moveRestriction(ALPHA, other, generic)).isEmpty();
        assertThat(type.moveRestriction(ALPHA, other, desiredSpec("size", "s"))).isPresent();
        assertThat(type.readForImport(
                        context,
                        new RefreshTarget(ALPHA, Optional.of(desiredSpec("size", "s")), Optional.empty(), Entries.NONE),
                        "alpha"))
                .containsInstanceOf(Observed.Foreign.class);
    }

    @Test
    void lists_tagged_hosts_as_owned_resources() throws Exception {
        machines.add(new HostTag(context.ownership(), ALPHA, "alpha"), Values.textEntries(Map.of("size", "big")));

        assertThat(type.listOwned(context)).singleElement().satisfies(owned -> {
            assertThat(owned.address()).isEqualTo(ALPHA);
            assertThat(owned.owner()).isEqualTo(context.ownership());
            assertThat(HostSpec.of(ALPHA, owned.spec()).driver()).isEqualTo("fake");
            assertThat(Values.textOf(owned.outputs(), "name")).contains("alpha");
        });
    }

    @Test
    void splits_settings_by_whether_they_force_replacement() {
        Resource resource =
                HostType.resource(block(ALPHA, "fake", Values.textEntries(Map.of("size", "small", "user", "ann"))));
        assertThat(resource.location()).isEqualTo("main.hcl:3:1");
        assertThat(resource.spec())
                .isEqualTo(Entries.of(Map.of(
                        "driver", Values.text("fake"),
                        "name", Values.text("alpha"),
                        "settings", Values.textEntries(Map.of("size", "small")),
                        "access", Values.textEntries(Map.of("user", "ann")),
                        "ready", Values.bool(true))));
    }

    @Test
    void names_a_host_by_its_name_attribute_key_or_label() {
        assertThat(HostType.nameOf(block(ALPHA, "fake", Entries.NONE))).isEqualTo("alpha");
        assertThat(HostType.nameOf(block(Address.ofKey("host", "w", "charlie"), "fake", Entries.NONE)))
                .isEqualTo("charlie");
        assertThat(HostType.nameOf(block(Address.of("host", "w").instance(2), "fake", Entries.NONE)))
                .isEqualTo("w-2");
        EvaluatedBlock plain = block(ALPHA, "fake", Entries.NONE);
        EvaluatedBlock named = new EvaluatedBlock(
                ALPHA,
                plain.body().with("name", Values.text("zulu")),
                plain.sourceRanges(),
                plain.dependencies(),
                plain.range(),
                plain.diagnostics(),
                plain.files());
        assertThat(HostType.nameOf(named)).isEqualTo("zulu");
    }

    @Test
    void reports_invalid_settings_at_the_block() {
        EvaluatedBlock block = block(ALPHA, "generic", Entries.of(Map.of("port", Values.number(0))));
        HostType.resource(block);
        assertThat(block.diagnostics().list())
                .singleElement()
                .extracting(Diagnostic::toString)
                .asString()
                .startsWith("main.hcl:3:1: Invalid driver settings; host.alpha: port 0 is not between");
    }

    @Test
    void a_host_depends_only_on_other_hosts() {
        Address bastion = Address.of("host", "bastion");
        EvaluatedBlock block = block(ALPHA, "fake", Entries.NONE);
        block.dependencies().add(Address.of("archive", "web"));
        block.dependencies().add(bastion);
        assertThat(HostType.resource(block).dependencies()).containsExactly(bastion);
    }

    @Test
    void an_unknown_driver_error_lists_the_available_drivers() {
        assertThatThrownBy(() -> Drivers.named("labb"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining(
                        "Available drivers: aws, digitalocean, fake, generic, google, hetzner, jclouds, lab,");
    }

    @Test
    void exposes_the_schema_of_every_driver() {
        assertThat(Drivers.schemas().names()).contains("generic", "lab");
        assertThat(Drivers.schemas().schema("lab"))
                .contains(Drivers.named("lab").settings());
    }

    @Test
    void a_host_is_absent_before_creation_and_matches_its_spec_afterwards() throws Exception {
        Entries spec = desiredSpec("size", "small");
        assertThat(refresh(Optional.of(spec), Optional.empty())).isInstanceOf(Observed.Absent.class);
        Entries outputs = create(spec);
        assertThat(refresh(Optional.of(spec), Optional.of(spec))).isEqualTo(new Observed.Present(spec, outputs));
        assertThat(Endpoint.fromOutputs(outputs)).map(Endpoint::address).contains("10.9.0.1");
        assertThat(outputs.entries().keySet()).containsAll(type.outputNames());
    }

    @Test
    void a_host_that_is_stopped_or_not_in_the_state_is_not_ready() throws Exception {
        Entries spec = desiredSpec();
        create(spec);
        assertThat(((Observed.Present) refresh(Optional.of(spec), Optional.empty()))
                        .values()
                        .get("ready"))
                .isEqualTo(Values.bool(false));
        machines.stop(new HostTag(context.ownership(), ALPHA, "alpha"));
        assertThat(((Observed.Present) refresh(Optional.of(spec), Optional.of(spec)))
                        .values()
                        .get("ready"))
                .isEqualTo(Values.bool(false));
        onlyStep(new Change.Update(ALPHA, spec, spec, List.of())).run(context);
        assertThat(((Observed.Present) refresh(Optional.of(spec), Optional.of(spec))).values())
                .isEqualTo(spec);
    }

    @Test
    void refresh_reads_the_settings_from_the_machine() throws Exception {
        create(desiredSpec("size", "small"));
        Entries other = desiredSpec("size", "large");
        assertThat(((Observed.Present) refresh(Optional.of(other), Optional.of(other)))
                        .values()
                        .get("settings"))
                .isEqualTo(Values.textEntries(Map.of("size", "small")));
    }

    @Test
    void a_host_of_another_lineage_is_foreign() throws Exception {
        machines.add(new HostTag(new Ownership("shop", "lineage-2"), ALPHA, "alpha"), Entries.NONE);
        assertThat(refresh(Optional.of(desiredSpec()), Optional.empty()))
                .isInstanceOfSatisfying(
                        Observed.Foreign.class,
                        foreign -> assertThat(foreign.reason())
                                .contains("already exists")
                                .doesNotEndWith("."));
        Step create = onlyStep(new Change.Create(ALPHA, desiredSpec(), false));
        assertThatThrownBy(() -> create.run(context)).isInstanceOf(ForeignHost.class);
    }

    @Test
    void destroys_a_deleted_host() throws Exception {
        Entries spec = desiredSpec();
        create(spec);
        Step destroy = onlyStep(new Change.Delete(ALPHA, spec, "no longer in the configuration"));
        assertThat(destroy.title()).isEqualTo("Destroy host alpha (fake)");
        destroy.run(context);
        destroy.run(context);
        assertThat(machines.all()).isEmpty();
    }

    @Test
    void waits_for_a_host_that_is_restarted() {
        Difference stopped = new Difference("ready", Values.bool(false), Values.bool(true), false);
        Difference resized = new Difference("access.size", Values.text("s"), Values.text("l"), false);

        assertThat(type.updateSteps(
                        new Change.Update(ALPHA, desiredSpec(), desiredSpec(), List.of(stopped)),
                        new FakePlanContext()))
                .extracting(Step::title)
                .containsExactly("Create host alpha (fake)", "Wait for host alpha");
        assertThat(type.updateSteps(
                        new Change.Update(ALPHA, desiredSpec(), desiredSpec(), List.of(resized)),
                        new FakePlanContext()))
                .extracting(Step::title)
                .containsExactly("Create host alpha (fake)");
    }

    @Test
    void waits_for_a_host_that_reboots_for_a_changed_setting() {
        Entries spec = HostType.resource(block(ALPHA, "qemu", Entries.NONE)).spec();
        Difference larger = new Difference("access[\"memory\"]", Values.number(1), Values.number(2), false);

        assertThat(type.updateSteps(new Change.Update(ALPHA, spec, spec, List.of(larger)), new FakePlanContext()))
                .extracting(Step::title)
                .containsExactly("Create host alpha (qemu)", "Wait for host alpha");
    }

    @Test
    void adopts_and_releases_an_existing_machine() {
        Entries spec = HostType.resource(block(ALPHA, "generic", Values.textEntries(Map.of("address", "10.0.0.1"))))
                .spec();
        assertThat(onlyStep(new Change.Create(ALPHA, spec, false)).title()).isEqualTo("Adopt host alpha (generic)");
        assertThat(onlyStep(new Change.Delete(ALPHA, spec, "")).title()).isEqualTo("Release host alpha (generic)");
    }

    @Test
    void corrected_access_settings_apply_to_the_next_refresh() throws Exception {
        Entries stored = HostType.resource(
                        block(ALPHA, "generic", Values.textEntries(Map.of("address", "10.0.0.1", "key", "/wrong"))))
                .spec();
        Entries corrected = HostType.resource(
                        block(ALPHA, "generic", Values.textEntries(Map.of("address", "10.0.0.2", "key", "/right"))))
                .spec();
        Observed.Present observed = (Observed.Present) refresh(Optional.of(corrected), Optional.of(stored));
        assertThat(Values.textOf(observed.outputs(), "key")).contains("/right");
        assertThat(Values.textOf(observed.outputs(), "address")).contains("10.0.0.1");
        assertThat(observed.values()).isEqualTo(stored);
    }

    @Test
    void an_unavailable_driver_reports_a_host_in_the_state_as_unreachable() throws Exception {
        Drivers.register(failingDriver(new DriverUnavailableException("no engine here")));
        assertThat(refresh(Optional.of(desiredSpec()), Optional.empty())).isInstanceOf(Observed.Absent.class);
        assertThat(refresh(Optional.of(desiredSpec()), Optional.of(desiredSpec())))
                .isEqualTo(new Observed.Unreachable("Cannot refresh host alpha (driver fake): no engine here"));
    }

    @Test
    void a_failed_read_is_never_reported_as_absent() throws Exception {
        Drivers.register(failingDriver(new RemoteException("access denied", false)));
        assertThat(refresh(Optional.of(desiredSpec()), Optional.empty())).isInstanceOf(Observed.Unreachable.class);
    }

    @Test
    void resolves_secrets_only_when_creating_a_host() throws Exception {
        Value secret = new Value.Secret(Values.text("hush"), new Value.Source("var.user", Entries.NONE));
        Step step = onlyStep(new Change.Create(
                ALPHA,
                HostType.resource(block(ALPHA, "fake", Entries.of(Map.of("user", secret))))
                        .spec(),
                false));
        assertThat(step.toString()).doesNotContain("hush");
        step.run(context);
        assertThat(machines.all())
                .extractingByKey("shop-alpha")
                .extracting(FakeMachines.Machine::settings)
                .isEqualTo(Values.textEntries(Map.of("user", "hush")));
    }

    @Test
    void leaves_secrets_unresolved_when_adopting_a_host() throws Exception {
        Value secret = new Value.Secret(Values.text("hush"), new Value.Source("var.pass", Entries.NONE));
        Entries settings = Entries.of(Map.of("address", Values.text("192.0.2.1"), "passphrase", secret));
        Step step = onlyStep(new Change.Create(
                ALPHA, HostType.resource(block(ALPHA, "generic", settings)).spec(), false));

        assertThat(step.run(context).get("passphrase")).isEqualTo(secret);
    }

    @Test
    void a_host_behind_a_missing_jump_host_is_absent_or_unreachable() throws Exception {
        Value jump = new Value.Items(List.of(Values.textEntries(Map.of("host", "gate"))));
        Entries settings = Entries.of(Map.of("address", Values.text("10.0.0.3"), "jump", jump));
        Entries spec = HostType.resource(block(ALPHA, "generic", settings)).spec();

        assertThat(refresh(Optional.of(spec), Optional.empty())).isInstanceOf(Observed.Absent.class);
        assertThat(refresh(Optional.of(spec), Optional.of(spec)))
                .isEqualTo(new Observed.Unreachable("Host alpha is reached through host.gate, which does not exist"));
    }

    @Test
    void clears_the_outputs_of_unset_access_settings() throws Exception {
        Step step = onlyStep(new Change.Create(
                ALPHA,
                HostType.resource(block(ALPHA, "generic", Values.textEntries(Map.of("address", "192.0.2.1"))))
                        .spec(),
                false));

        assertThat(step.run(context).entries())
                .containsEntry("key", Value.NOTHING)
                .containsEntry("via", Value.NOTHING);
    }

    @Test
    void changing_the_driver_name_or_machine_settings_forces_replacement() {
        assertThat(type.schema().attributes().stream()
                        .filter(Attribute::replaces)
                        .map(Attribute::name))
                .containsExactly("driver", "name", "settings");
        assertThat(type.stepClasses())
                .containsOnlyKeys(
                        "AcceptHostKey",
                        "ActivateHostKey",
                        "GenerateHostKey",
                        "CreateHost",
                        "DestroyHost",
                        "PowerHost",
                        "PowerOffForRestart",
                        "ReachHost");
    }

    private static Driver failingDriver(RemoteException failure) {
        return new Driver() {
            @Override
            public String name() {
                return "fake";
            }

            @Override
            public Schema settings() {
                return Schema.EMPTY;
            }

            @Override
            public Optional<Found> find(Site site, HostTag tag) throws RemoteException {
                throw failure;
            }

            @Override
            public Found create(Site site, HostTag tag) throws RemoteException {
                throw failure;
            }

            @Override
            public void destroy(Site site, HostTag tag) throws RemoteException {
                throw failure;
            }
        };
    }
}
