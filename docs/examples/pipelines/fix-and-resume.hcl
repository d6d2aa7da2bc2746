# The third of five tasks fails, because it reads "row.txt" instead of "rows.txt".
# Correct that, then resume the run. The first two tasks are not repeated.
#
#   rota run invoices
#   rota apply fix-and-resume.hcl
#   rota retry RUN --update
job "invoices" {
  workspace = true

  task "extract" {
    driver  = "shell"
    command = "seq 1 5 >> raw.txt"
  }

  task "clean" {
    depends_on = ["extract"]
    driver     = "shell"
    command    = "grep -v 3 raw.txt >> rows.txt"
  }

  task "count" {
    depends_on = ["clean"]
    driver     = "shell"
    command    = "wc -l < row.txt > count.txt"
  }

  task "render" {
    depends_on = ["count"]
    driver     = "shell"
    command    = "echo \"$(cat count.txt) invoices\" > summary.txt"
  }

  task "send" {
    depends_on = ["render"]
    command    = "cat"
    args       = ["summary.txt"]
  }
}
