package io.skep.swarm.image.build;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The {@code image "name" { context = "./app" }} block. */
public final class ImageBlock implements BlockType, BlockType.NotingFiles {
    /** A build secret is passed in an environment variable, which Linux limits to 128 KiB. */
    private static final int MAX_SECRET_SIZE = 100_000;

    private static final SpecReader<BuildInputs> INPUTS = SpecReader.of(BuildInputs.class, ImageSchema.BLOCK);

    /**
     * The attributes that a plan needs to compute the image's name, and that must therefore be
     * known.
     */
    record BuildInputs(String context, String dockerfile, List<String> preload, Optional<String> platform) {}

    @Override
    public String name() {
        return ImageType.KIND;
    }

    @Override
    public boolean hasLabel() {
        return true;
    }

    @Override
    public Schema schema() {
        return ImageSchema.BLOCK;
    }

    @Override
    public List<String> outputs() {
        return List.of(ImageOutputs.NAME);
    }

    @Override
    public boolean storesInClear(String path) {
        return path.equals(ImageSchema.PLATFORM);
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {
        Entries body = block.body();
        ImageSpec spec = ImageSpec.of(body);
        if (isRemote(INPUTS.read(body).context())) {
            error(
                    block,
                    ImageSchema.CONTEXT,
                    "Remote build context",
                    "the context must be a local directory. Clone or download it first.");
        }

        for (String name : ImageSpec.keys(spec.rawArgs())) {
            if (ImageSpec.isSensitive(spec.rawArgs(), name) && !name.matches("[A-Za-z_]\\w*")) {
                error(
                        block,
                        ImageSchema.ARGS,
                        "Invalid build argument",
                        "a sensitive argument is passed in the environment, so its name may have only letters, digits and underscores.");
            }
        }
        SensitiveArguments.check(block);
        validateSecrets(block, spec.rawSecrets());
        List<String> leftOut = LeftOutFiles.in(INPUTS.read(body).context(), block.files());
        List<Address> buildEngine =
                spec.buildHost().map(Address::engine).stream().toList();
        return List.of(
                block.toResource(leftOut.isEmpty() ? body : body.with(ImageSchema.LEFT_OUT, Values.texts(leftOut)))
                        .dependingOn(buildEngine));
    }

    @Override
    public Resource withFilesRead(Resource image, List<Path> read, Beside files) {
        return image.withSpec(BuiltCode.withSettings(
                image.spec(), LeftOutFiles.among(read, INPUTS.read(image.spec()).context(), files)));
    }

    private static void validateSecrets(EvaluatedBlock block, Value secrets) {
        for (String id : ImageSpec.keys(secrets)) {
            Value value = OpaqueValues.entry(secrets, id);
            if (!id.matches("[\\w.-]+")) {
                secretError(block, "an ID may have only letters, digits, dots, hyphens and underscores.");
            } else if (value instanceof Value.Text) {
                // Plain text means that the value is not marked as sensitive.
                secretError(
                        block,
                        "\"" + id + "\" would appear in plain text in every plan and state. "
                                + "Set it from a sensitive variable, or use sensitive(file(\"...\")).");
            } else if (Values.revealed(value) instanceof Value.Text(String text)
                    && (text.contains("\0") || text.getBytes(StandardCharsets.UTF_8).length > MAX_SECRET_SIZE)) {
                secretError(
                        block,
                        "a secret is passed in the environment, so it must be text of at most 100 kB without NUL characters.");
            }
        }
    }

    private static void secretError(EvaluatedBlock block, String detail) {
        error(block, ImageSchema.SECRETS, "Invalid build secret", detail);
    }

    /** Returns whether Docker would treat a context as a URL or a Git repository. */
    public static boolean isRemote(String context) {
        return context.contains("://") || context.startsWith("git@");
    }

    private static void error(EvaluatedBlock block, String key, String summary, String detail) {
        block.error(key, summary, block.address() + ": " + detail);
    }
}
