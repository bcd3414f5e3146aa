package io.skep.drivers.provider;

import static io.skep.drivers.support.DriverSchemas.TEXT;
import static io.skep.plans.schema.Attribute.defaulted;
import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Declared;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.SensitiveAttributes;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.Naming;
import io.skep.plans.core.model.Capabilities.Pinning;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PinnedSpec;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.Step;
import io.skep.plans.provider.ProviderType;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The {@code cloud_init} resource: the keys and user data of a machine that a provider creates. It is not part of the host, because
 * the VM needs it and the host needs the VM. It exists only in the state, which must be encrypted to hold the private host key.
 */
public final class CloudInitType implements Declared, Pinning, Diffing, Naming {

    static final Schema SCHEMA = Schema.of(
            optional(
                    "hostname",
                    TEXT,
                    "The machine's host name. Default: the name that a host block with this label and key has."),
            defaulted("user", TEXT, Values.text("skep"), "The user that is created for skep to log in as."),
            optional(
                    "parts",
                    new Type.ListOf(TEXT, true),
                    "More user data: cloud-config documents or scripts, in order."));

    private static final List<String> OUTPUTS = List.of("authorized_key", "host_key", "private_host_key", "user_data");

    @Override
    public String kind() {
        return Kinds.CLOUD_INIT;
    }

    @Override
    public Heading heading() {
        return new Heading(29, "User data");
    }

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return OUTPUTS;
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {
        SensitiveAttributes.reject(block, "user", block.body().get("user"));
        return Declared.super.resources(block);
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) {
        return target.outputs().entries().isEmpty()
                ? new Observed.Absent()
                : new Observed.Present(target.spec(), target.outputs());
    }

    @Override
    public PinnedSpec pin(ReadContext context, Resource desired, RefreshTarget target, Observed observed) {
        return context.service(Providers.class).canStoreSecrets()
                ? PinnedSpec.NONE
                : new PinnedSpec(
                        Entries.NONE,
                        List.of(ProviderType.encryptionRequired(desired.address() + " (" + desired.location() + ")")));
    }

    /** Every change generates a new host key. */
    @Override
    public Entries plannedOutputs(Change change, Observed observed, String lineage) {
        return Entries.of(OUTPUTS.stream().collect(Collectors.toMap(name -> name, _ -> Value.NOTHING)));
    }

    @Override
    public Optional<String> coexistenceConflict(Address address, Entries before, Entries after) {
        return Optional.empty();
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of(new GenerateUserData(create.address(), create.after()));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return List.of(new GenerateUserData(update.address(), update.after()));
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return List.of();
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of("GenerateUserData", GenerateUserData.class);
    }
}
