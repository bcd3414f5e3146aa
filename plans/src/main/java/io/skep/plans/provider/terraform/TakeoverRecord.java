package io.skep.plans.provider.terraform;

import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A file in the data directory that describes the Terraform state that skep took over. It holds no attribute values.
 *
 * <p>skep manages the objects without this record. It serves {@code skep state pull -terraform}: Terraform plans a
 * change wherever a type or a sensitive mark differs from its own, and skep's state stores neither.
 *
 * @param owner the lineage of the state of skep that took the objects
 * @param sources Terraform's spelling of each provider's source
 * @param sensitive the sensitive paths of each object that was taken, by address
 * @param outputs as {@link TerraformState#outputs}
 */
public record TakeoverRecord(
        String owner,
        String lineage,
        long serial,
        String terraformVersion,
        List<String> sources,
        Entries sensitive,
        Entries outputs) {

    public static final String FILE = "terraform.json";

    private static final long FORMAT = 1;

    public static TakeoverRecord of(TerraformState taken, State owner) {
        return new TakeoverRecord(
                owner.lineage(),
                taken.lineage(),
                taken.serial(),
                taken.terraformVersion(),
                taken.instances().stream()
                        .map(instance -> instance.provider().source())
                        .distinct()
                        .toList(),
                Entries.of(taken.instances().stream()
                        .collect(Collectors.toMap(
                                instance -> instance.address().toString(),
                                instance -> new Value.Items(instance.sensitive()),
                                (first, _) -> first))),
                taken.outputs());
    }

    /** Returns the record, unless there is none or it belongs to another state. */
    public static Optional<TakeoverRecord> read(Path dataDirectory, State state) {
        Path file = dataDirectory.resolve(FILE);
        return TerraformDirectory.readIfPresent(file)
                .map(text -> TerraformState.parseJson(text)
                        .filter(stored -> stored.get("format").equals(Values.number(FORMAT)))
                        .orElseThrow(() -> new UserError(
                                file + " is damaged, or a newer version of skep wrote it.",
                                NextStep.manual("Use that version, or delete the file. It only makes the output of"
                                        + " `skep state pull -terraform` more exact."))))
                .map(stored -> new TakeoverRecord(
                        Values.textOf(stored, "owner").orElse(""),
                        Values.textOf(stored, "lineage").orElse(""),
                        Values.longOf(stored, "serial").orElse(0L),
                        Values.textOf(stored, "terraform_version").orElse(""),
                        Values.textsOf(stored, "sources"),
                        Values.entriesOf(stored, "sensitive"),
                        Values.entriesOf(stored, "outputs")))
                .filter(record -> record.owner.equals(state.lineage()));
    }

    static boolean existsIn(Path dataDirectory) {
        return Files.exists(dataDirectory.resolve(FILE));
    }

    public void write(Path dataDirectory) {
        Entries stored = Entries.of(Map.of(
                "format", Values.number(FORMAT),
                "owner", Values.text(owner),
                "lineage", Values.text(lineage),
                "serial", Values.number(serial),
                "terraform_version", Values.text(terraformVersion),
                "sources", Values.texts(sources),
                "sensitive", sensitive,
                "outputs", outputs));
        AtomicFile.write(dataDirectory.resolve(FILE), JsonEncoder.encode(stored).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether this records a takeover of the same state, at any serial. */
    public boolean isOf(TerraformState state) {
        return lineage.equals(state.lineage());
    }

    boolean lists(Address address) {
        return sensitive.entries().containsKey(address.toString());
    }
}
