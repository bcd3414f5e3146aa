package io.skep.cli.ui.page;

/**
 * Something that needs attention.
 *
 * @param command the command that fixes it or, if none does, finds its cause
 * @param view the view of the page that has the details; empty if none has
 * @param subject the host ID or service name within that view; empty for the whole view
 */
record Problem(Tone tone, String title, String detail, String command, String view, String subject) {}
