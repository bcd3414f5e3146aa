package io.skep.swarm.image.build;

import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;

/** The attributes of the {@code image} block, and those that skep adds to its resource. */
public final class ImageSchema {
    public static final String CONTEXT = "context";
    public static final String DOCKERFILE = "dockerfile";
    public static final String ARGS = "args";
    public static final String SECRETS = "secrets";
    public static final String TARGET = "target";
    public static final String PLATFORM = "platform";
    public static final String BUILD_HOST = "build_host";
    public static final String PRELOAD = "preload";
    public static final String SHARED_NAME = "shared_name";
    public static final String SIMULATED = "simulated";
    static final String CACHE_LIMIT = "cache_limit";
    static final String CONTEXT_DIGEST = "context_digest";
    static final String LEFT_OUT = "left_out";
    static final String REPOSITORY = "repository";

    static final Schema BLOCK = Schema.of(
            Attribute.required(
                    CONTEXT, new Type.Text(), "The directory to build, relative to the topology's directory."),
            Attribute.defaulted(
                    DOCKERFILE, new Type.Text(), Values.text("Dockerfile"), "The Dockerfile, relative to the context."),
            Attribute.defaulted(ARGS, new Type.MapOf(new Type.Text(), false), Entries.NONE, "Build arguments."),
            Attribute.optional(
                    SECRETS,
                    new Type.MapOf(new Type.Text(), false),
                    "Sensitive values that `RUN --mount=type=secret,id=KEY` can read, and that the image does not keep."),
            Attribute.optional(TARGET, new Type.Text(), "The stage to build. Default: the last one."),
            Attribute.optional(
                    PLATFORM,
                    new Type.Form("[a-z]+/[a-z0-9_]+(/v[0-9.]+)?", "one platform, such as \"linux/arm64\""),
                    "The platform to build for. Default: that of the engine that builds."),
            Attribute.optional(
                            BUILD_HOST,
                            new Type.Reference(Kinds.HOST),
                            "The host whose engine builds the image. Default: the local engine.")
                    .neededToPlan(),
            Attribute.optional(
                    CACHE_LIMIT,
                    new Type.Size(),
                    "The size to which BuildKit's cache on the `build_host` is pruned after a build. Default: `5g`."),
            Attribute.optional(
                    PRELOAD,
                    new Type.ListOf(new Type.Text(), true),
                    "Image archives to load into the engine before it builds, such as the base image."));

    static final Schema RESOURCE = BLOCK.withAttributes(List.of(
            Attribute.optional(
                    CONTEXT_DIGEST, new Type.Text(), "The digest of the Dockerfile and the context's files."),
            Attribute.optional(
                    LEFT_OUT,
                    new Type.ListOf(new Type.Text(), true),
                    "The files with variables or passphrases that the build does not get."),
            Attribute.optional(
                    SHARED_NAME, new Type.Text(), "The name for a new image that services of a stack share."),
            Attribute.optional(REPOSITORY, new Type.Text(), "The image's name without its tag."),
            Attribute.optional(SIMULATED, new Type.Bool(), "Whether a placeholder stands in for the build.")));

    private ImageSchema() {}
}
