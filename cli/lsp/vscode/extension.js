// Starts "skep lsp" for HCL files. All that is known about topologies is in the server.
"use strict";

const { execFile } = require("node:child_process");
const os = require("node:os");
const { promisify } = require("node:util");
const vscode = require("vscode");
const { LanguageClient } = require("vscode-languageclient/node");

/** "hcl" is the language of HashiCorp's extension, which keeps its files. The server ignores those of other tools. */
const SERVED_FILES = [
  { scheme: "file", language: "skep" },
  { scheme: "file", language: "hcl" },
];

/** Not the workspace, so that a relative path never names one of its files. */
const WORKING_DIRECTORY = os.homedir();

/**
 * The latest start of the server, which gives no client if skep cannot be run.
 * @type {Promise<LanguageClient | undefined> | undefined}
 */
let started;

/**
 * The documents that were switched to this language once. If the user switches one back, it stays plain text.
 * @type {WeakSet<vscode.TextDocument>}
 */
const claimed = new WeakSet();

/** @param {vscode.ExtensionContext} context */
function activate(context) {
  const log = vscode.window.createOutputChannel("skep", { log: true });
  context.subscriptions.push(
    log,
    vscode.workspace.onDidOpenTextDocument((document) => opened(document, log)),
    vscode.workspace.onDidChangeConfiguration((change) => {
      if (started && change.affectsConfiguration("skep.path")) started = stopServer().then(() => startServer(log));
    }),
  );
  for (const document of vscode.workspace.textDocuments) opened(document, log);
}

/**
 * @param {vscode.TextDocument} document
 * @param {vscode.LogOutputChannel} log
 */
function opened(document, log) {
  claimIfPlainHcl(document);
  if (vscode.languages.match(SERVED_FILES, document) > 0) started ??= startServer(log);
}

/**
 * Naming ".hcl" in package.json would take these files from other extensions, so only those that none has claimed are taken.
 * @param {vscode.TextDocument} document
 */
function claimIfPlainHcl(document) {
  if (document.languageId !== "plaintext" || !document.uri.path.endsWith(".hcl") || claimed.has(document)) return;
  claimed.add(document);
  vscode.languages.setTextDocumentLanguage(document, "skep");
}

/** @param {vscode.LogOutputChannel} log */
async function startServer(log) {
  const command = vscode.workspace.getConfiguration("skep").get("path", "") || "skep";
  const options = { cwd: WORKING_DIRECTORY };
  try {
    // The client would try five times, and then report a crash without its cause.
    await promisify(execFile)(command, ["lsp", "-help"], options);
  } catch (error) {
    reportUnusable(command, /** @type {NodeJS.ErrnoException} */ (error), log);
    return undefined;
  }
  const client = new LanguageClient("skep", "skep", { command, args: ["lsp"], options }, { documentSelector: SERVED_FILES, outputChannel: log });
  // The client has shown the failure to the user.
  await client.start().catch((error) => log.error(error));
  return client;
}

/**
 * @param {string} command
 * @param {NodeJS.ErrnoException} error
 * @param {vscode.LogOutputChannel} log
 */
async function reportUnusable(command, error, log) {
  log.error(error.message);
  const problem =
    error.code === "ENOENT"
      ? `Cannot find the program "${command}". Install skep, or set skep.path to its absolute path.`
      : `"${command} lsp" failed, and the output channel "skep" says why. Upgrade skep if it has no such command, or correct skep.path.`;
  if (await vscode.window.showErrorMessage(problem, "Open Settings")) {
    // In a remote window, the setting belongs to the remote machine.
    const open = vscode.env.remoteName ? "workbench.action.openRemoteSettings" : "workbench.action.openSettings";
    await vscode.commands.executeCommand(open, { query: "skep.path" });
  }
}

async function stopServer() {
  const client = await started;
  if (client?.isRunning()) await client.stop();
}

module.exports = { activate, deactivate: stopServer };
