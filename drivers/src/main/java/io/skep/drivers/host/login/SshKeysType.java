package io.skep.drivers.host.login;

import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.SshKey;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The {@code ssh} resource type: the generated SSH keys on the machine that runs skep. A rotation gives each file a new key, and keeps
 * the old one beside it. Every login offers both, so no host depends on how far the rotation has come.
 */
public final class SshKeysType implements ResourceType, Rehearsable {
    public static final Address ADDRESS = Address.of("ssh", "keys");

    static final String ROTATION = "rotation";

    /** The output that lists every public key that was ever rotated out. */
    private static final String RETIRED = "retired";

    static final Attribute ROTATION_FIELD =
            Attribute.optional(ROTATION, new Type.Text(), "The value of rotate.key at the last rotation.");

    @Override
    public String kind() {
        return ADDRESS.kind();
    }

    @Override
    public Heading heading() {
        return new Heading(20, "SSH keys");
    }

    /** The copy's hosts have keys of their own. */
    @Override
    public boolean isCopied(CopyContext copy) {
        return false;
    }

    @Override
    public Schema schema() {
        return Schema.of(ROTATION_FIELD);
    }

    @Override
    public List<String> outputNames() {
        return List.of();
    }

    static List<String> retired(Entries outputs) {
        return Values.textsOf(outputs, RETIRED);
    }

    /** Returns the public key, in Base64, of each current key file on this machine. */
    static SortedMap<Path, String> currentKeys(ReadContext context) {
        SortedMap<Path, String> keys = new TreeMap<>();
        for (Path file : GeneratedKeys.currentSshKeys(context.dataDirectory())) {
            try {
                SshKey.publicKeyOf(file).ifPresent(line -> keys.put(file, line.split(" ", -1)[1]));
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot read " + file + ": " + e.getMessage(), e);
            }
        }
        return keys;
    }

    private static List<Path> filesWithRetiredKeys(ReadContext context, Entries outputs) {
        return currentKeys(context).entrySet().stream()
                .filter(key -> retired(outputs).contains(key.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) {
        if (target.stored().isEmpty()) {
            return new Observed.Absent();
        }
        List<Path> outdated = filesWithRetiredKeys(context, target.outputs());
        if (!outdated.isEmpty() && !target.pending()) {
            return new Observed.Unreachable("SSH key " + outdated.getFirst() + " was rotated on another machine. Copy"
                    + " .skep/keys from there, or run `skep state rekey` there with a passphrase: an encrypted state"
                    + " carries its keys");
        }
        Value rotation = outdated.isEmpty() ? target.outputs().get(ROTATION) : Value.NOTHING;
        return new Observed.Present(Entries.NONE.with(ROTATION, rotation), target.outputs());
    }

    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        return List.of(new RetireKeys(create.address(), create.after()), new GenerateKeys(create.address()));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        return List.of(new RetireKeys(update.address(), update.after()), new GenerateKeys(update.address()));
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return List.of();
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        return Map.of("retire-ssh-keys", RetireKeys.class, "generate-ssh-keys", GenerateKeys.class);
    }

    /** Records which keys the rotation replaces. That is durable before any file changes, so a resumed rotation replaces no key twice. */
    record RetireKeys(Address address, Entries spec) implements Step.Harmless, Step.OnResource {
        @Override
        public String title() {
            return "Record the SSH keys to replace";
        }

        @Override
        public Entries run(ApplyContext context) {
            Value rotation = context.resolve(spec).get(ROTATION);
            Entries outputs = context.outputs(address);
            if (outputs.get(ROTATION).equals(rotation)) {
                return Entries.NONE;
            }
            // The retired files count too, because the state may have lost its record of them.
            SortedSet<String> keys = new TreeSet<>(retired(outputs));
            currentKeys(context).forEach((file, key) -> {
                keys.add(key);
                loginKey(context, file).retiredLines().forEach(line -> keys.add(line.split(" ", -1)[1]));
            });
            return Entries.NONE.with(ROTATION, rotation).with(RETIRED, Values.texts(List.copyOf(keys)));
        }
    }

    record GenerateKeys(Address address) implements Step.Harmless, Step.OnResource {
        @Override
        public String title() {
            return "Generate new SSH keys";
        }

        @Override
        public Entries run(ApplyContext context) {
            filesWithRetiredKeys(context, context.outputs(address))
                    .forEach(file -> loginKey(context, file).rotate());
            return Entries.NONE;
        }
    }

    private static LoginKey loginKey(ReadContext context, Path file) {
        return new LoginKey(
                Site.of(context, Entries.NONE), file.getFileName().toString().replaceFirst("_ed25519$", ""));
    }
}
