# Download, transform and upload through a directory that the tasks of a run
# share. The awk script is stored with the job, so the nodes need no copy of it.
#
#   rota run consolidate
job "consolidate" {
  workspace = true

  task "download" {
    driver  = "shell"
    command = "printf 'tea,3\\ncoffee,4\\ntea,5\\n' > sales.csv"
  }

  task "transform" {
    depends_on = ["download"]
    driver     = "shell"
    command    = "sleep 1; awk -f total.awk sales.csv | sort > totals.csv"
    file "total.awk" { content = file("scripts/total.awk") }
  }

  task "upload" {
    depends_on = ["transform"]
    command    = "cat"
    args       = ["${run.workspace}/totals.csv"]
  }
}
