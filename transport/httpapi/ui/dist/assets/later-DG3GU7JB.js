import{$ as ss,$a as Ln,$b as Fs,A as Nt,Aa as Fo,B as ns,Ba as _,C as ve,Ca as Rn,Cb as pe,D as it,Da as An,Db as jn,E as Lo,Eb as J,F as qe,Fb as Dn,G as ft,H as os,Ha as fs,Hb as Ss,I as W,Ia as gt,Ib as _s,Ja as de,K as F,Ka as bt,L as R,La as Fe,Lb as _e,M as B,Ma as Et,Mb as Ps,N as rs,Na as Zt,Nb as ce,O as v,Oa as hs,P as be,Pa as He,Q as Te,Qa as Ce,R as z,Ra as yt,Rb as Rs,S as re,Sa as wt,Sb as As,T as We,Ta as gs,Tb as xt,U as Ve,Ua as vt,Ub as Ls,Va as Q,Vb as In,W as Cn,Wa as nt,Wb as Ns,X as D,Xa as $,Xb as Jn,Ya as ue,Yb as Mn,Z as ht,Za as C,Zb as $s,_ as Z,_a as Ft,_b as Es,a as we,aa as Sn,ab as Ue,b as yn,ba as $t,bb as Nn,bc as Os,cb as Ge,cc as js,d as Qr,da as k,db as $n,dc as Ds,e as Kr,eb as ee,ec as Is,f as Zr,fa as No,fb as ct,fc as Js,g as Xr,gb as bs,gc as Ms,ha as _n,hb as Ot,hc as Bs,ia as M,ib as En,ja as Ne,jb as ys,jc as Tt,ka as ne,kb as jt,l as Ao,la as $o,lb as Se,m as Yr,ma as Eo,mb as Oo,n as wn,na as lt,nb as Fn,oa as tt,ob as ws,p as Lt,pa as Pn,pb as O,q as ze,qa as as,qb as vs,r as vn,ra as is,rb as mt,s as kn,sa as ls,sb as ks,t,ta as cs,tb as xs,u as ge,ua as ms,ub as Ts,v as xn,va as ds,vb as kt,wa as us,x as Tn,xa as ps,xb as Cs,y as es,ya as Ee,z as ts,zb as On}from"./chunk-OMWNEXOR.js";import{A as N,B as o,C as A,D as T,E as et,F as X,G as P,H,I as Ae,J as Le,K as at,L as Kt,M as Hr,N as Ur,Q as Gr,R as w,S as At,T as xe,U as E,V as G,W as Je,Y as fe,Z as K,b as g,ba as bn,d as zr,da as I,e as qr,h as x,i as oe,j as ke,k as te,l as st,m as fn,n as Wr,p as hn,q as Vr,s as gn,t as Rt,w as V,x as me}from"./chunk-4ENQJLWU.js";import{a as dl,b as ul}from"./chunk-SQE76S5B.js";var Qa=dl((Aw,Ga)=>{"use strict";var ut=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],Xc=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,lr=class e{static escapeForHtml(n){return new e().escapeForHtml(n)}static linkify(n){return new e().linkify(n)}static ansiToHtml(n,r){return new e().ansiToHtml(n,r)}static ansiToJson(n,r){return new e().ansiToJson(n,r)}static ansiToText(n,r){return new e().ansiToText(n,r)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let m=0;m<2;++m)for(let c=0;c<8;++c)this.PALETTE_COLORS.push(ut[m][c].color);let n=[0,95,135,175,215,255],r=(m,c,u)=>n[m]+", "+n[c]+", "+n[u],s,a,l;for(let m=0;m<6;++m)for(let c=0;c<6;++c)for(let u=0;u<6;++u)this.PALETTE_COLORS.push(r(m,c,u));let i=8;for(let m=0;m<24;++m,i+=10)this.PALETTE_COLORS.push(i+", "+i+", "+i)}escapeForHtml(n){return n.replace(/[&<>\"]/gm,r=>r=="&"?"&amp;":r=='"'?"&quot;":r=="<"?"&lt;":r==">"?"&gt;":"")}linkify(n){return n.replace(Xc,r=>`<a href="${r}">${r}</a>`)}ansiToHtml(n,r){return this.process(n,r,!0)}ansiToJson(n,r){return r=r||{},r.json=!0,r.clearLine=!1,this.process(n,r,!0)}ansiToText(n,r){return this.process(n,{hyperlinks:!!(r&&r.hyperlinks)},!1)}process(n,r,s){let a=this;r==null&&(r={});let l=n.split(r.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),i=l.shift();r.hyperlinks&&/^\033\]8;/.test(i)&&(l.unshift(i),i=""),r.clearLine=/\r/.test(n);let m=l.map(c=>this.processChunk(c,r,s));if(r&&r.json){let c=a.processChunkJson("",r);return c.content=i,c.clearLine=r.clearLine,m.unshift(c),r.remove_empty&&(m=m.filter(u=>!u.isEmpty())),m}else m.unshift(i);return m.join("")}processChunkJson(n,r,s){r=typeof r>"u"?{}:r;let a=r.use_classes=typeof r.use_classes<"u"&&r.use_classes,l=r.key=a?"class":"color",i={content:n,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:r.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!i.content};r.hyperlinks&&(i.link=null);let m=n.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),c=r.hyperlinks&&n.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(c&&(m=[n,"","","m",c[2]]),!m)return i;let u=i.content=m[4],d=c?[]:m[2].split(";");if(m[1]!==""||m[3]!=="m"||!s)return i;let p=this;for(c&&(p.link=c[1]||null);d.length>0;){let h=d.shift(),f=parseInt(h);if(isNaN(f)||f===0)p.fg=p.bg=null,p.decorations=[];else if(f===1)p.addDecoration("bold");else if(f===2)p.addDecoration("dim");else if(f===3)p.addDecoration("italic");else if(f===4)p.addDecoration("underline");else if(f===5)p.addDecoration("blink");else if(f===7)p.addDecoration("reverse");else if(f===8)p.addDecoration("hidden");else if(f===9)p.addDecoration("strikethrough");else if(f===21)p.removeDecoration("bold");else if(f===22)p.removeDecoration("bold"),p.removeDecoration("dim");else if(f===23)p.removeDecoration("italic");else if(f===24)p.removeDecoration("underline");else if(f===25)p.removeDecoration("blink");else if(f===27)p.removeDecoration("reverse");else if(f===28)p.removeDecoration("hidden");else if(f===29)p.removeDecoration("strikethrough");else if(f===39)p.fg=null;else if(f===49)p.bg=null;else if(f>=30&&f<38)p.fg=ut[0][f%10][l];else if(f>=90&&f<98)p.fg=ut[1][f%10][l];else if(f>=40&&f<48)p.bg=ut[0][f%10][l];else if(f>=100&&f<108)p.bg=ut[1][f%10][l];else if(f===38||f===48){let b=f===38;if(d.length>=1){let y=d.shift();if(y==="5"&&d.length>=1){let S=parseInt(d.shift());if(S>=0&&S<=255)if(!a)this.PALETTE_COLORS||p.setupPalette(),b?p.fg=this.PALETTE_COLORS[S]:p.bg=this.PALETTE_COLORS[S];else{let j=S>=16?"ansi-palette-"+S:ut[S>7?1:0][S%8].class;b?p.fg=j:p.bg=j}}else if(y==="2"&&d.length>=3){let S=parseInt(d.shift()),j=parseInt(d.shift()),q=parseInt(d.shift());if(S>=0&&S<=255&&j>=0&&j<=255&&q>=0&&q<=255){let ae=S+", "+j+", "+q;a?b?(p.fg="ansi-truecolor",p.fg_truecolor=ae):(p.bg="ansi-truecolor",p.bg_truecolor=ae):b?p.fg=ae:p.bg=ae}}}}}if(p.fg!=="ansi-truecolor"&&(p.fg_truecolor=null),p.bg!=="ansi-truecolor"&&(p.bg_truecolor=null),p.fg===null&&p.bg===null&&p.decorations.length===0&&p.link===null)return i;{let h=[],f=[],b={};return i.fg=p.fg,i.bg=p.bg,i.fg_truecolor=p.fg_truecolor,i.bg_truecolor=p.bg_truecolor,i.decorations=p.decorations,i.decoration=p.decorations.slice(-1).pop()||null,r.hyperlinks&&(i.link=p.link),i.was_processed=!0,i}}processChunk(n,r,s){r=r||{};let a=this.processChunkJson(n,r,s),l=r.use_classes;if(a.decorations=a.decorations.filter(h=>{if(h==="reverse"){a.fg||(a.fg=ut[0][7][l?"class":"color"]),a.bg||(a.bg=ut[0][0][l?"class":"color"]);let f=a.fg;a.fg=a.bg,a.bg=f;let b=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=b,a.isInverted=!0,!1}return!0}),r.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let i=[],m=[],c=[],u={},d=h=>{let f=[],b;for(b in h)h.hasOwnProperty(b)&&f.push("data-"+b+'="'+this.escapeForHtml(h[b])+'"');return f.length>0?" "+f.join(" "):""};a.isInverted&&(u["ansi-is-inverted"]="true"),a.fg&&(l?(i.push(a.fg+"-fg"),a.fg_truecolor!==null&&(u["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):i.push("color:rgb("+a.fg+")")),a.bg&&(l?(i.push(a.bg+"-bg"),a.bg_truecolor!==null&&(u["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):i.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(h=>{if(l){m.push("ansi-"+h);return}h==="bold"?m.push("font-weight:bold"):h==="dim"?m.push("opacity:0.5"):h==="italic"?m.push("font-style:italic"):h==="hidden"?m.push("visibility:hidden"):h==="strikethrough"?c.push("line-through"):c.push(h)}),c.length&&m.push("text-decoration:"+c.join(" "));let p=a.content;return(!a.link||i.length||m.length||Object.keys(u).length)&&(l?p='<span class="'+i.concat(m).join(" ")+'"'+d(u)+">"+p+"</span>":p='<span style="'+i.concat(m).join(";")+'"'+d(u)+">"+p+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(p='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+p+"</a>"),p}addDecoration(n){this.decorations.indexOf(n)<0&&this.decorations.push(n)}removeDecoration(n){let r=this.decorations.indexOf(n);for(;r>=0;)this.decorations.splice(r,1),r=this.decorations.indexOf(n)}};Ga.exports=lr});var jo=200,pl=2e3;function se(e,n,r,s="page"){let a=P(e,{...n,page_token:w(s)}),[l,i]=x({list:a,row:0}),m=Math.max(l.list===a?l.row:0,xe("row")),c=Math.min((Math.floor((m+jo/2)/jo)+1)*jo,pl),u=P(e,{...n,page_token:w(s),per_page:c}),d=k(u,r),p=te(a);p.current=a;let h=fn((f,b)=>{let y=p.current;i(S=>S.list===y&&b<=S.row?S:{list:y,row:b})},[]);return{...d,rows:d.data?.items??(d.error&&[]),outdated:No(d.of)!==No(u),onRange:h,pageParam:s}}function fl({list:{data:e}}){if(!e)return null;let n=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:n?o(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):o(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),w("page")&&t("a",{href:E({page:null,row:null}),children:o(`Newest
最新`)}),n&&t("a",{href:E({page:n,row:null}),children:o(`Older
更早`)})]})}function zs({data:e,error:n},r){return!n&&(e?.incomplete?o(`None of the stored records match.
已保存的记录中没有匹配项。`):r)}function Pe({list:e,empty:n,...r}){let s=e.data?.next_page_token;return t(g,{children:[t(be,{of:e}),t(ce,{of:e.data}),t(J,{...r,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:zs(e,n)}),(s??w(e.pageParam))&&t("div",{class:"card-foot",children:[w(e.pageParam)&&t("a",{href:E({[e.pageParam]:null}),children:o(`First page
第一页`)}),s&&t("a",{href:E({[e.pageParam]:s}),children:o(`Next page
下一页`)})]})]})}function Dt({list:e,empty:n,...r}){return t(g,{children:[t(be,{of:e}),t(ce,{of:e.data}),t(J,{...r,main:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:zs(e,n)}),t(fl,{list:e})]})}var dt=({children:e})=>t(de,{children:[t(hs,{}),e]}),Qe=()=>({namespace:Zt()||"*"}),It=()=>t(M,{name:"namespace",label:o(`Namespace
命名空间`),defaultValue:Zt()||vn(),required:!0}),Jt=({id:e})=>t("strong",{class:"name",title:e,children:t(Ue,{id:e})}),Ke=e=>({title:o(`Actions
操作`),head:t(Dn,{children:o(`Actions
操作`)}),width:180,cell:n=>t("span",{class:"row-actions",children:e(n).map(r=>t(D,{action:r},r.verb))})});V(["off","已关闭"]);var Ws=(e,n,r=!1)=>P(`/v1/secrets/${encodeURIComponent(n)}`,{namespace:e,force:r}),qs=e=>({verb:e?o(`Replace
替换`):o(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(g,{children:[!e&&t(g,{children:[t(M,{name:"name",label:o(`Name
名称`),required:!0,autofocus:!0,hint:o(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(It,{})]}),t("label",{class:"field",children:[o(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]})]}),targets:[{name:e?X(T(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:n=>I("PUT",Ws(e?.namespace??Z(n,"namespace").trim(),e?.name??Z(n,"name").trim()),{value:Z(n,"value")})}]}),hl=e=>({verb:o(`Delete
删除`),dangerous:!0,body:t(Ne,{name:"force",label:o(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:X(T(e)),requires:{to:"change secrets",namespace:e.namespace},perform:n=>I("DELETE",Ws(e.namespace,e.name,n.has("force")))}]});function gl(){let e=se("/v1/secrets",Qe(),{on:["audit"]}),n=location.protocol==="https:",r=k(n?null:"/v1/secure").data,s=n||r?.dev,a=ze({to:"change secrets"});return t(F,{title:o(`Secrets
机密`),actions:s&&t(D,{action:qs()}),children:[t("p",{class:"description",children:[o(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),r&&!s&&!a&&t(v,{tone:"info",children:[o(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(dt,{}),t(Pe,{label:o(`Secrets
机密`),list:e,columns:[{title:o(`Name
名称`),cell:l=>t(Jt,{id:T(l)})},{title:o(`Last set
上次设置`),width:pe,cell:l=>t(C,{at:l.set_at})},{title:o(`By
操作者`),cell:l=>t(O,{text:Se(l.set_by)})},Ke(l=>[...s?[qs(l)]:[],hl(l)])],keyOf:T,empty:o(`There are no secrets.
没有机密。`)})]})}var bl=/^(0|(\d+(\.\d+)?(ns|us|ms|[smhdw]))+)$/;function Bn(e,n,r){let s=lt(e,n);if(!s||bl.test(s))return s;throw new fe(o(`{value} is not a duration. Enter a number with a unit (s, m, h, d or w), such as {example}.
{value} 不是有效的时长。请输入带单位（s、m、h、d 或 w）的数字，例如 {example}。`,{value:s,example:r}))}V(["isolated","隔离"]);var Vs="abcdefghijklmnopqrstuvwxyz234567",yl=52;async function wl(e){let n=Array.from(crypto.getRandomValues(new Uint8Array(yl)),l=>Vs[l%Vs.length]).join(""),r=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(n))),s={name:lt(e,"name"),role:Z(e,"role"),isolated:e.has("isolated"),namespaces:tt(e,"namespaces"),as:tt(e,"as"),expires_in:Bn(e,"expires","90d"),digest:btoa(String.fromCharCode(...r))},a=await I("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${n}`}}function vl(){let[e,n]=x("viewer"),[r,s]=x(!1);return t(g,{children:[t(M,{name:"name",label:o(`Name
名称`),required:!0,autofocus:!0}),t(ne,{name:"role",label:o(`Role
角色`),options:["viewer","operator","admin"].map(a=>[a,A(a)]),onChange:a=>n(a.currentTarget.value)}),e!=="admin"&&t(Ne,{name:"isolated",label:o(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:r,onChange:()=>s(!r)}),(e==="operator"||e==="viewer"&&r)&&t(M,{name:"namespaces",label:o(`Namespaces
命名空间`),required:!0,hint:`${o(`Separated by commas.
用逗号分隔。`)} ${o(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(M,{name:"as",label:o(`Jobs run as
作业运行用户`),hint:o(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(M,{name:"expires",label:o(`Expires after
有效期`),placeholder:"90d",hint:`${o(`For example, 90d for 90 days or 12h for 12 hours.
例如，90d 表示 90 天，12h 表示 12 小时。`)} ${o(`Leave empty for a token that never expires.
留空则令牌永不过期。`)}`})]})}var Hs=e=>({verb:o(`Create a token
创建令牌`),icon:"plus",body:t(vl,{}),targets:[{name:"",requires:{to:"administer"},perform:n=>wl(n).then(e)}]});V(["expired","已过期"],["worker","工作节点"]);var kl=({name:e,role:n})=>({verb:o(`Revoke
吊销`),dangerous:!0,body:t(g,{children:[t("p",{children:n==="worker"?o(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):o(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),Lt.value?.kind==="token"&&Lt.value.name===e&&t(v,{tone:"warn",children:o(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>I("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),xl=e=>e.revoked_at?"revoked":e.expires_at&&$(e.expires_at)<=we()?"expired":"valid",Tl=({role:e,isolated:n,job:r,namespaces:s,as:a})=>[A(e),n&&o(`isolated
隔离`),r&&X(T(r)),s?.join(", "),a&&o(`as {users}
运行用户 {users}`,{users:a.join(", ")})].filter(Boolean).join(" · "),Cl=()=>[{title:o(`Name
名称`),share:16,cell:({name:e})=>t(Jt,{id:e})},{title:o(`State
状态`),width:110,cell:e=>t(_,{state:xl(e)})},{title:o(`Rights
权限`),cell:e=>t(O,{text:Tl(e)})},{title:o(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(C,{at:e.revoked_at??e.expires_at})},{title:o(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(C,{at:e.last_used_at})},{title:o(`Created by
创建者`),width:180,show:"wide",cell:e=>t(O,{text:Se(e.created_by)})},{...Ke(e=>e.revoked_at?[]:[kl(e)]),width:100}];function Sl({token:{name:e,token:n=""},onHide:r}){let s=()=>{navigator.clipboard.writeText(n).then(()=>Ve(o(`Copied.
已复制。`)),()=>Ve(o(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(v,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:o(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:n}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:o(`Copy
复制`)}),t("button",{onClick:r,children:o(`Close
关闭`)})]})]})})}function _l(){let e=se("/v1/tokens",{},{on:["audit"]}),n=k("/v1/secure").data,[r,s]=x(),a=isSecureContext&&n?.pin;return t(F,{title:o(`Tokens
令牌`),actions:a&&!r&&t(D,{action:Hs(s)}),children:[n&&!n.secured&&t(v,{tone:"warn",children:[o(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),n&&!a&&t(v,{tone:"info",children:o(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),r&&t(Sl,{token:r,onHide:()=>s(void 0)}),t(Pe,{label:o(`Tokens
令牌`),list:e,columns:Cl(),keyOf:({id:l})=>l,empty:o(`There are no tokens.
没有令牌。`)})]})}function Pl(){return Lt.value?ze({to:"administer"})?t(F,{title:o(`Tokens
令牌`),children:t(v,{tone:"info",children:o(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(_l,{}):t(Te,{})}function Rl(){let[e,n]=x("slack"),r={slack:"Slack",dingtalk:o(`DingTalk
钉钉`),feishu:o(`Feishu
飞书`),wecom:o(`WeCom
企业微信`),email:o(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(g,{children:[t(ne,{name:"kind",label:o(`Type
类型`),options:Object.entries(r),value:e,onChange:s=>n(s.currentTarget.value)}),e==="email"&&t(g,{children:[t(M,{name:"server",label:o(`Mail server
邮件服务器`),placeholder:"mail.example.com:587",required:!0}),t(M,{name:"from",label:o(`Sender
发件人`),required:!0}),t(M,{name:"to",label:o(`Recipients, separated by commas
收件人（用逗号分隔）`),required:!0}),t(M,{name:"username",label:o(`User name
用户名`)}),t(M,{name:"password",label:o(`Password
密码`),class:"masked"})]}),e==="pagerduty"&&t(M,{name:"routing_key",label:o(`Routing key
路由密钥`),class:"masked",required:!0}),e!=="email"&&e!=="pagerduty"&&t(M,{name:"url",label:o(`Webhook URL
Webhook 地址`),type:"url",required:!0}),["dingtalk","feishu","webhook"].includes(e)&&t(M,{name:"secret",label:o(`Signing secret
签名密钥`),class:"masked"})]})}async function Al(e,n=Z(e,"namespace").trim()){let s=Object.fromEntries(["name","kind","url","secret","routing_key","server","from","username","password"].map(i=>[i,lt(e,i)])),a={jobs:[],receivers:[{...s,namespace:n,to:tt(e,"to")}]};if(!(await I("POST","/v1/dry-run",a)).receivers?.[0]?.created)throw new fe(o(`A receiver with this name already exists. Choose another name.
已存在同名接收方，请换一个名称。`));await I("PUT","/v1/jobs",a)}var zn=e=>({verb:o(`Add a receiver
添加接收方`),icon:"plus",body:t(g,{children:[t("p",{children:o(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(M,{name:"name",label:o(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(It,{}),t(Rl,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:n=>Al(n,e)}]});var Do=({spec:{namespace:e="default",name:n}})=>T({namespace:e,name:n});function Ll(e){let{namespace:n,name:r}=e.spec,s=(i="")=>P(`/v1/receivers/${encodeURIComponent(r)}${i}`,{namespace:n}),a=X(Do(e)),l=async()=>{let{delivered:i,error:m=""}=await I("POST",s("/test"));if(!i)throw new fe(o(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:m}))};return[{verb:o(`Test
测试`),body:t("p",{children:o(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:n},perform:l}]},{verb:o(`Delete
删除`),dangerous:!0,body:t("p",{children:o(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:{to:"apply",namespace:n},perform:()=>I("DELETE",s())}]}]}var Nl=({failures:e,withheld:n,messages:r})=>e?"failing":n?"withheld":r>0?"ok":"unused",$l=()=>[{title:o(`Name
名称`),share:16,cell:e=>t(Jt,{id:Do(e)})},{title:o(`State
状态`),width:110,cell:e=>t(_,{state:Nl(e)})},{title:o(`Destination or error
目标地址或错误`),cell:({spec:e,to:n,failures:r,last_error:s,withheld:a})=>t(O,{text:r?s:a??`${e.kind} · ${n}`})},{title:o(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>N(e)},{title:o(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(C,{at:e.sent_at})},{title:o(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>N(e)},{...Ke(Ll),width:150}],El=()=>[{title:o(`Time
时间`),width:180,show:"minor",cell:e=>t(C,{at:e.occurred_at})},{title:o(`Subject
对象`),share:16,cell:e=>e.job?t(Ge,{id:T(e)}):t(O,{text:e.subject})},{title:o(`State
状态`),width:110,cell:e=>t(_,{state:e.status})},{title:o(`Event
事件`),width:100,show:"minor",cell:e=>t(O,{text:A(e.event)})},{title:o(`Receiver
接收方`),share:14,cell:e=>t(O,{text:e.receiver??e.to})},{title:o(`Last error
最近的错误`),cell:e=>t(O,{text:e.last_error})},{title:o(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(C,{at:e.status==="pending"?e.next_at:null})}];function Fl(){let e={on:["notification","audit"]},n=se("/v1/receivers",Qe(),e),r=se("/v1/notifications",Qe(),e,"notifications");return t(F,{title:o(`Receivers
接收方`),actions:t(D,{primary:!0,action:zn()}),children:[t("p",{class:"description",children:o(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(dt,{}),t(Pe,{label:o(`Receivers
接收方`),list:n,columns:$l(),keyOf:Do,empty:o(`There are no receivers.
没有接收方。`)}),t(R,{title:o(`Undelivered notifications
未送达的通知`),children:t(Pe,{label:o(`Undelivered notifications
未送达的通知`),list:r,columns:El(),keyOf:({seq:s})=>String(s),empty:o(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}V(["expired","已过期"]);function Ol(){let e={job:o(`Job
作业`),labels:o(`Labels
标签`),...!ze({to:"administer"})&&{node:o(`Node
节点`)}},[n,r]=x("job");return t(g,{children:[t(ne,{name:"kind",label:o(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>r(s.currentTarget.value)}),t(M,{name:n,label:e[n]??"",required:!0,autofocus:!0,placeholder:n==="labels"?"team=data, tier=batch":void 0},n),n!=="node"&&t(It,{})]})}var jl=e=>({namespace:Z(e,"namespace").trim(),job:Z(e,"job").trim(),labels:tt(e,"labels"),node:Z(e,"node").trim()}),Dl=()=>({verb:o(`Create a silence
创建静音`),icon:"plus",body:t(g,{children:[t(Ol,{}),t($s,{})]}),targets:[{name:"",requires:{to:"operate"},perform:e=>I("POST","/v1/silences",{...jl(e),...Es(e)})}]}),Il=()=>[{title:o(`Subject
对象`),cell:e=>t("strong",{children:t(O,{text:Fs(e)})})},{title:o(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(_,{state:e?"expired":"muted"})},{title:o(`Ends
结束时间`),width:180,cell:e=>t(C,{at:e.ends_at})},{title:o(`Reason
原因`),cell:({reason:e})=>t(O,{text:e})},{title:o(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(O,{text:e})},{title:o(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>N(e)},{...Ke(e=>e.ended?[]:[{...Os(e),verb:o(`Expire
结束`)}]),width:100}];function Jl(){let e=w("ended")!=="",n=se("/v1/silences",{...Qe(),ended:e},{on:["audit","notification"],every:1e4});return t(F,{title:o(`Silences
静音`),actions:t(D,{action:Dl()}),children:[t("p",{class:"description",children:o(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(dt,{children:t(Ne,{label:o(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>G(gt({ended:e?null:1}))})}),t(Pe,{label:o(`Silences
静音`),list:n,columns:Il(),keyOf:({id:r})=>r,empty:o(`There are no silences.
没有静音。`)})]})}function qn({label:e,text:n,onChange:r,diagnostics:s,reveal:a}){let l=te(null),[i,m]=x(),c=te({label:e,text:n,onChange:r});c.current={label:e,text:n,onChange:r},oe(()=>{let d;return import("./codeview-PCMP7Q2K.js").then(({CodeView:p})=>{let{label:h,text:f,onChange:b}=c.current,y=b&&(S=>c.current.onChange?.(S));l.current&&m(d=new p(l.current,h,f,y))},()=>m("failed")),()=>d?.destroy()},[]);let u=i==="failed"?void 0:i;return ke(()=>u?.setText(n),[u,n]),oe(()=>u?.mark(s??[]),[u,s]),oe(()=>a&&u?.reveal(a),[u,a]),t(g,{children:[!i&&t(Te,{}),i==="failed"&&t(v,{tone:"bad",children:o(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:l,hidden:!u})]})}function Us(e){let[n,r]=e,s=n===255&&r===254?"utf-16le":n===254&&r===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function Gs(e){let n=new Map,r=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,l,i=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];l?n.set(l,i):s.trim()&&(r||=a+1)}),{values:Object.fromEntries(n),bad:r}}async function Wn(e){if(e.size>16777216)throw new fe(o(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let n=Us(new Uint8Array(await e.arrayBuffer()));if(n===void 0)throw new fe(o(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return n}V(["off","已关闭"]);var Bl={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},zl=e=>e==="crontab"||e==="systemd",Qs="*";async function ql(e,n){let r=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...l}=Object.fromEntries(r.map(p=>[p,Z(e,p).trim()])),i=Z(e,"text"),m=i.trim()?[...n,{name:s,text:i}]:n,c=a===Qs?{anywhere:!0}:{node:a},{parts:u,notes:d}=await I("POST","/v1/import",{format:s,files:m,...c,...l});if(u.length>1)throw new fe(o(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:u[0]??"",notes:d}}function Wl(){let[e,n]=x(""),r=k(P("/v1/nodes",{q:e.trim()})).data,s=(r?.items??[]).filter(({status:i})=>i!=="left").map(({name:i})=>[i,i]),[a,l]=x(!1);return r?.next_page_token&&!a&&l(!0),t(g,{children:[a&&t(M,{label:o(`Filter by name
按名称筛选`),type:"search",value:e,onInput:i=>n(i.currentTarget.value)}),t(ne,{name:"node",label:o(`Node
节点`),options:[...s,[Qs,o(`Any node
任意节点`)]]},s.join())]})}function Vl({format:e}){return t(g,{children:[zl(e)&&t(Wl,{}),t(M,{label:o(`Time zone
时区`),name:"timezone",placeholder:"UTC"}),t(M,{label:o(`Default user
用户（条目未指定时）`),name:"user"}),t(M,{label:o(`Mail server
邮件服务器`),name:"smtp",placeholder:"localhost:25"}),e==="crontab"&&t(g,{children:[t(ne,{name:"kind",label:o(`Crontab type
crontab 类型`),options:[["",o(`Detect automatically
按内容判断`)],["user",o(`User crontab
用户 crontab`)],["system",o(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(ne,{name:"cron",label:o(`Cron implementation
cron 程序`),options:[["",o(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function Ks({onImported:e,onClose:n}){let[r,s]=x("crontab"),[a,l]=x([]),[i,m]=x(!1),[c,u]=x({}),d=te(null),p=y=>u({error:K(y).message}),h=y=>{u({}),Promise.all(Array.from(y??[],async S=>({name:S.name,text:await Wn(S)}))).then(S=>l(j=>[...j.filter(({name:q})=>!S.some(ae=>ae.name===q)),...S]),p)},f=y=>{y.dataTransfer?.types.includes("Files")&&(y.preventDefault(),y.type==="drop"&&h(y.dataTransfer.files))},b=y=>{y.preventDefault(),u({busy:!0}),ql(new FormData(y.currentTarget),a).then(e).then(n,p)};return t(xn,{wide:!0,title:o(`Import from another scheduler
从其他调度器导入`),onClose:n,children:t("form",{class:"import",onSubmit:b,onDragOver:f,onDrop:f,children:[t("div",{class:"options",children:[t(ne,{name:"format",label:o(`Format
格式`),options:Object.entries(Bl),value:r,onChange:y=>s(y.currentTarget.value)}),t(Vl,{format:r})]}),t("label",{class:"field",children:[o(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:y=>m(y.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:y})=>t("span",{class:"tag",children:y},y)),t("button",{type:"button",class:"link",onClick:()=>l([]),children:o(`Remove the files
移除文件`)})]}),c.error&&t(v,{tone:"bad",children:c.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>d.current?.click(),children:o(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:d,onChange:({currentTarget:y})=>{h(y.files),y.value=""}}),t("button",{type:"submit",class:"primary",disabled:c.busy===!0||!i&&a.length===0,children:o(`Open in the editor
放入编辑器`)})]})]})})}V(["leader","主节点"]);var Hl=400,Ul=1e3;async function Gl({name:e,text:n,variables:r,shadow:s},a){let{values:l,bad:i}=Gs(r);if(i)throw new fe(o(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:i}),400);return I("POST",P("/v1/plan",{namespace:a,with_body:!0}),{files:[{name:e,text:n}],variables:l,shadow:s})}function Vn({name:e,text:n,variables:r,shadow:s},a){let[l,i]=x({answered:""}),[m,c]=x(0),u=te({busy:!1,missed:!1,took:0});oe(()=>{let p=0,h=()=>{p=0,c(f=>f+1)};return Yr(()=>({on:["job","pool","leader"]}),()=>p||=setTimeout(h,Math.max(Ul,ss(u.current.took))))},[]),oe(()=>{if(!l.error||!Sn(l.error))return;let p=setTimeout(()=>c(h=>h+1),$t);return()=>clearTimeout(p)},[l]);let d=JSON.stringify([e,n,r,s,a]);return oe(()=>{let p=u.current,f=setTimeout(()=>{if(p.missed=p.busy)return;p.busy=!0;let b=performance.now();Gl({name:e,text:n,variables:r,shadow:s},a).then(y=>i({answered:d,plan:y}),y=>i({answered:d,error:K(y)})).finally(()=>{p.busy=!1,p.took=performance.now()-b,p.missed&&c(y=>y+1)})},Hl);return()=>clearTimeout(f)},[d,e,n,r,s,a,m]),{...l,request:d}}var ot=100,Xt=({jobs:e,pools:n=[],receivers:r=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...n,...r,...s].some(({changed:a})=>a),Hn=({created:e,changed:n})=>e?"create":n?"update":"none",Un=({of:e})=>e.length>ot?t(B,{children:o(`and {n} more
另有 {n} 项`,{n:e.length-ot})}):null;function Zs({of:e=[]}){return t(g,{children:e.slice(0,ot).map(n=>t(v,{tone:"warn",children:n},n))})}function Xs({error:e,onReveal:n}){return e.diagnostics.length===0?t(v,{tone:"bad",children:e.message}):t(g,{children:[e.diagnostics.slice(0,ot).map((r,s)=>t(v,{tone:"bad",children:[r.line>0&&t("button",{class:"link place",onClick:()=>n(r),children:[r.file,":",r.line,":",r.column]})," ",t("strong",{lang:"en",children:r.summary}),t("p",{lang:"en",children:r.detail})]},s)),t(Un,{of:e.diagnostics})]})}function Ql({change:e}){let n=r=>t(C,{at:r,zone:e.timezone});return t(re,{rows:[[o(`Last run
上次运行`),n(e.last_run)],[o(`Next run before the change
变更前的下次运行`),n(e.old_next)],[o(`Next run after the change
变更后的下次运行`),n(e.new_next)]]})}function Kl({job:e,zone:n}){return t("section",{class:"planned",children:[t("h3",{children:[t(_,{state:e.action})," ",t(Ue,{id:T(e.job)}),e.paused&&t(_,{state:"paused"}),e.shadow&&t(_,{state:"shadow"})]}),!!e.changes?.length&&t(_n,{changes:e.changes}),e.time_change&&t(Ql,{change:e.time_change}),!!e.next?.length&&t("small",{children:o(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":o(`Due next
即将触发`),children:e.next.map(r=>t("li",{children:t(C,{at:r,zone:n})},r))})]})}function Ys({of:e=[]}){return t(g,{children:e.slice(0,ot).map(n=>t("section",{class:"planned",children:[t("h3",{children:[t(_,{state:Hn(n)})," ",o(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:T(n),kind:n.kind})]}),n.attributes&&t("small",{children:n.attributes.join(", ")})]},T(n)))})}function ea({of:e=[]}){return t(g,{children:e.slice(0,ot).map(({kind:n,namespace:r,name:s="",...a})=>t("section",{class:"planned",children:t("h3",{children:[t(_,{state:Hn(a)})," ",n==="calendar"?o(`Calendar {name}
日历 {name}`,{name:T({namespace:r,name:s})}):n==="executor_app"?o(`Executor app {name}
执行器应用 {name}`,{name:T({namespace:r,name:s})}):o(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:r})]})},`${n} ${r}/${s}`))})}function ta({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:o(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:o(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,ot).map(({file:n,line:r,level:s,message:a},l)=>t("p",{children:[t(_,{state:s})," ",t("span",{class:"mono",children:r?`${n}:${r}`:n})," ",t("span",{lang:"en",children:a})]},l)),t(Un,{of:e})]})}function Gn({plan:e}){let n=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:l})=>a===s.namespace&&l===s.name)?.schedules?.find(a=>a.timezone)?.timezone,r=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(g,{children:[t(Zs,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:t("h3",{children:[t(_,{state:Hn(s)})," ",o(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]})},s.name)),t(Ys,{of:e.receivers}),t(ea,{of:e.declared}),r.slice(0,ot).map(s=>t(Kl,{job:s,zone:n(s)},T(s.job))),t(Un,{of:r}),!Xt(e)&&t(B,{children:o(`Nothing would change.
没有任何变更。`)})]})}function na({answer:e}){return t("div",{class:"saved",role:"status",children:[t(v,{tone:"info",children:o(`Saved.
已保存。`)}),t(Zs,{of:e.warnings}),t(Ys,{of:e.receivers}),t(ea,{of:e.declared}),e.items.slice(0,ot).map(n=>t("section",{class:"planned",children:t("h3",{children:[t(_,{state:Hn(n)})," ",t(Nn,{id:T(n.job)}),n.shadow&&t(_,{state:"shadow"}),t("span",{class:"muted",children:o(`Version {version}
版本 {version}`,{version:String(n.version)})})]})},T(n.job))),t(Un,{of:e.items})]})}var Io="(form)";async function Jo(e,n){let r=await I("GET",H(e,"",{version:n}));return r.inherits_notify&&r.spec&&(r.spec.notify=r.spec.notify?.filter(({task:s})=>s)),r}async function Qn({apply:e},n){try{return await I("PUT","/v1/jobs",{...e,expect:n.length>0?n:void 0})}catch(r){if(!K(r).message.includes('unknown field "expect"'))throw r;return I("PUT","/v1/jobs",e)}}var Mo=async e=>(await I("POST","/v1/print",{job:e})).text??"";function oa(e,n){let r=`${e} ${n}`,[s,a]=x({});return oe(()=>{if(!n)return;let l=!1;return Jo(e,n).then(({spec:i={}})=>Mo(i)).then(i=>l||a({data:i,of:r}),i=>l||a({error:K(i),of:r})),()=>{l=!0}},[e,n,r]),s.of===r?s:{}}function Kn(e){let n=e?H(e,"/versions"):null,{data:r,of:s}=k(n,{on:["job"],job:e});return s===n&&r?.items||[]}var Bo=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function Zn({versions:e,form:n}){let{file:r="",commit:s}=e.find(a=>a.commit)??e[0]??{};return s?t(v,{tone:"warn",children:o(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:r,commit:Bo(s)})}):!n||!r||r===Io?null:t(v,{tone:"info",children:o(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:r})})}var Zl=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`;function ra({original:e,version:n,namespace:r}){let s=`draft ${w("job")}`,[a,l]=x(()=>({...gn("sessionStorage",s)})),[i,m]=x({}),[c,u]=x(),[d,p]=x(),[h,f]=x(!1),b=te(null),y={...e,...a},{plan:S,error:j,request:q,answered:ae}=Vn(y,r),Re=ae===q,ie=i.saved?.request===q?i.saved.answer:void 0;ke(()=>Rt("sessionStorage",s,ie?void 0:a),[s,a,ie]);let Ie=L=>{l(Y=>({...Y,...L,base:Y.base??(L.text===void 0?void 0:n)})),m(Y=>({...Y,saved:void 0})),u(void 0)},Xe=L=>m({error:K(L).message}),le=ze({to:"apply"}),Pt=Re&&S!==void 0&&Xt(S)&&!i.busy&&!ie,Qt=async()=>{if(!S)return;m({busy:!0});let L=n===void 0?[]:S.jobs.filter(({job:he})=>T(he)===w("job")),Y=await Qn(S,L.map(({job:he,action:Ye})=>({job:he,version:Ye==="create"?0:n??0})));m({saved:{request:q,answer:Y}}),l(he=>({...he,base:Y.items.find(({job:Ye})=>T(Ye)===w("job"))?.version??he.base})),wn()},dn=L=>{let Y=L.files?.[0];Y&&Wn(Y).then(he=>Ie({name:Y.name,text:he,notes:void 0}),he=>u(K(he).message)),L.value=""},un=t(g,{children:[y.text!==e.text&&!ie&&t("button",{onClick:()=>l({}),children:o(`Discard changes
放弃修改`)}),t("button",{onClick:()=>b.current?.click(),children:o(`Open a file
打开文件`)}),t("button",{"aria-disabled":le!=="",title:le||void 0,onClick:()=>f(!le),children:o(`Import
导入`)}),h&&t(Ks,{onImported:Ie,onClose:()=>f(!1)}),t("input",{type:"file",hidden:!0,ref:b,onChange:L=>dn(L.currentTarget)})]}),Po=t(g,{children:[t("label",{class:"shadow-mode",title:o(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:y.shadow??!1,onChange:L=>Ie({shadow:L.currentTarget.checked})}),o(`Shadow mode
影子模式`)]}),t(Cn,{class:"primary save",off:!Pt,denied:le,onClick:()=>{Qt().catch(Xe)},children:o(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(R,{title:y.name,actions:un,children:[t(qn,{label:o(`Job file
作业文件`),text:y.text,onChange:L=>Ie({text:L}),diagnostics:Re?j?.diagnostics.filter(({file:L})=>L===y.name):void 0,reveal:d}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[o(`Namespace
命名空间`),t("input",{value:w("ns"),placeholder:r,onInput:L=>Je({ns:L.currentTarget.value})})]}),t("label",{class:"field",children:[o(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:y.variables,onInput:L=>Ie({variables:L.currentTarget.value})})]})]})]}),t(R,{title:o(`Planned changes
保存后的效果`),actions:Po,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":o(`Planned changes
保存后的效果`),"aria-busy":!Re,children:[a.base!==void 0&&n!==void 0&&n>a.base&&t(v,{tone:"warn",children:o(`You started editing version {base}. Saving will replace version {version}, which was applied after that.
您的修改基于版本 {base}。保存将覆盖此后应用的版本 {version}。`,{base:String(a.base),version:String(n)})}),Ao.value&&t(v,{tone:"warn",children:Ao.value}),i.error&&t(v,{tone:"bad",children:i.error}),c&&t(v,{tone:"bad",children:c}),ie&&t(na,{answer:ie}),le&&t(v,{tone:"info",children:le}),j&&!le&&t(Xs,{error:j,onReveal:L=>p({...L})}),a.notes&&t(ta,{of:a.notes}),S&&!ie&&t(Gn,{plan:S})]})})]})}var Xl=({form:e,text:n,verified:r})=>e==="json"||!r&&/\b(var|local)[.[]|\bfile\(/.test(n);function Yl({job:e,source:n,namespace:r}){let s=Xl(n)&&w("form")!=="hcl",a=oa(e,s?n.version:0),{name:l}=et(e);return t(g,{children:[s&&n.form==="hcl"&&t(v,{tone:"info",children:[o(`The job's file uses variables or other files, so the editor shows their values.
此作业的文件使用了变量或其他文件，因此编辑器显示的是它们的值。`)," ",t("a",{href:E({form:"hcl"}),children:o(`Edit the original source
编辑应用时的原文`)})]}),t(z,{of:s?a:{data:n.text},children:i=>t(ra,{version:n.version,original:{name:`${l}.${s?"hcl":n.form}`,text:i,variables:""},namespace:r})})]})}function ec(){let e=w("job"),n=e?H(e,"/source"):null,r=k(n,{on:["job"],job:e}),s=Kn(e),a=w("ns").trim()||(e?et(e).namespace:kn()),l=t("a",{class:"button",href:P("/ui/edit",{job:e}),children:o(`Use the form
使用表单`)});return t(F,{title:o(`Apply
应用`),actions:l,fill:!0,children:[t(Zn,{versions:s}),Tt.value?e?t(z,{of:r.error||r.of===n?r:{},children:i=>t(Yl,{job:e,source:i,namespace:a},[Tt.value,e].join())}):t(ra,{original:{name:"jobs.hcl",text:Zl,variables:""},namespace:a},Tt.value):t(Te,{})]})}function zo({of:{principal:e,kind:n,claimed:r,address:s}}){let a=[e&&A(n),r&&o(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??A(n)} · ${a}`,children:[e??A(n)," ",t("small",{children:a})]})}var tc=()=>[{title:o(`Time
时间`),width:pe,cell:e=>t(C,{at:e.time})},{title:o(`Change
操作`),width:160,cell:e=>A(e.command)},{title:o(`Subject
对象`),cell:({subject:e})=>t(O,{text:e})},{title:o(`By
操作者`),cell:e=>t(zo,{of:e})}];function nc(){let e={subject:w("subject").trim(),principal:w("principal").trim()},n=se("/v1/audit",e,{on:["audit"]});return t(F,{title:o(`Audit
审计`),fill:!0,children:[t(de,{children:[t(bt,{name:"subject",label:o(`Filter by subject
按对象筛选`),main:!0}),t(bt,{name:"principal",label:o(`Exact user
操作者（全名）`)})]}),t(Dt,{list:n,label:o(`Audit
审计`),columns:tc(),keyOf:({seq:r})=>String(r),empty:o(`No change matches the filter.
没有符合条件的操作。`)})]})}var oc=.85;function Oe({used:e,limit:n,text:r}){let s=n>0?Math.min(e/n,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=oc?"warn":"busy",style:{width:`${s*100}%`}})}),r??`${N(e)} / ${N(n)}`]})}function Yt(e){let n=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),r=e/1024**n;return`${r.toFixed(n>0&&r<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][n]??""}`}var qo=(e=0)=>`${Math.round(e*100)}%`,rc=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${o(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function sc({steps:e}){return t("span",{class:"spaced",children:e.map(({request:n,state:r,name:s,error:a})=>t("span",{title:a,children:t(_,{state:r,children:[s,A(r),a].filter(Boolean).join(" · ")})},n))})}var ac=()=>[{title:o(`Time
时间`),width:pe,cell:({at:e})=>t(C,{at:e})},{title:o(`Decision
决策`),width:190,cell:({kind:e,nodes:n,want:r})=>`${e==="up"?o(`Scale up
扩容`):o(`Scale down
缩容`)} ${n} → ${r}`},{title:o(`Load
负载`),width:80,show:"minor",cell:({load:e})=>qo(e)},{title:o(`Reason
原因`),cell:({reason:e})=>t(O,{text:e})},{title:o(`Steps
步骤`),cell:sc}];function ic({events:e}){let n=e.flatMap(({steps:r})=>r.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return n===""?null:t(v,{tone:"bad",children:[o(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在提供方释放它们，然后执行：`,{requests:n})," ",t("code",{children:"rota autoscale resume"})]})}function lc({settings:e}){let n=k("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,r=s=>n?n.servers[s]+n.workers[s]:0;return t("div",{class:"card padded",children:t(re,{rows:[[o(`Provider
提供方`),e.provider?A(e.provider):o(`off
已关闭`)],[o(`Nodes ready
就绪节点`),n&&String(r("ready_for_jobs"))],[o(`Load
负载`),n&&t(Oe,{used:r("load"),limit:r("capacity")})],[o(`Limits
范围`),e.provider&&o(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[o(`Limits by time of day
分时段范围`),e.hours?.map(rc).join(" · ")],[o(`New nodes per hour
每小时最多新增`),e.max_per_hour],[o(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[o(`Scale up above
扩容阈值`),e.provider&&qo(e.scale_up_at)],[o(`Scale down below
缩容阈值`),e.provider&&qo(e.scale_down_at)],[o(`Window
观察窗口`),e.provider&&nt(e.window)],[o(`Scale-up cooldown
扩容冷却`),e.provider&&nt(e.up_cooldown)],[o(`Scale-down cooldown
缩容冷却`),e.provider&&nt(e.down_cooldown)]]})})}function cc(){let e=k("/v1/autoscale",{on:["node","audit"],every:5e3});return t(F,{title:o(`Autoscaling
自动伸缩`),children:t(z,{of:e,children:({settings:n,events:r})=>t(g,{children:[t(ic,{events:r}),t(ce,{of:e.data}),t(lc,{settings:n}),t(R,{title:o(`Decisions
决策`),children:n.provider||r.length>0?t(J,{label:o(`Decisions
决策`),columns:ac(),rows:r,keyOf:({index:s})=>String(s),empty:o(`None yet.
暂无。`)}):t(B,{children:[t("p",{children:o(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}V(["off","已关闭"]);var Wo=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],mc=["UTC",...Intl.supportedValuesOf("timeZone")];function dc({dst:e}){if(!e)return null;let n=e==="gap"?o(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):o(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:n,children:[t(_,{state:"late",children:A(e)}),n]})}var uc=e=>[{title:o(`Due
计划时间`),width:pe,cell:({time:n})=>t(C,{at:n,zone:e})},{title:e,width:230,show:"minor",cell:({time:n})=>t("span",{class:"mono local",children:n})},{title:o(`From now
距现在`),width:130,cell:({time:n})=>t(Ft,{at:n})},{title:o(`Daylight saving
夏令时`),cell:dc}];function Vo({name:e,label:n,placeholder:r,list:s}){return t("label",{class:"field",children:[n,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:w(e),placeholder:r,spellcheck:!1,autocomplete:"off",onInput:a=>Je({[e]:a.currentTarget.value})})]})}function pc(){let e=w("expr").trim()||Wo[0],n=w("tz").trim()||"UTC",r=k(P("/v1/cron",{expr:e,tz:n,after:w("after").trim(),lang:me.value}),{every:1e4});return t(F,{title:o(`Cron
Cron`),zone:W(void 0,n),children:[t("div",{class:"card padded cron",children:[t(Vo,{name:"expr",label:o(`Expression
表达式`),placeholder:Wo[0]??""}),t(Vo,{name:"tz",label:o(`Time zone
时区`),placeholder:n,list:"zones"}),t(Vo,{name:"after",label:o(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),t("datalist",{id:"zones",children:mc.map(s=>t("option",{value:s},s))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:o(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),Wo.map(s=>t("a",{class:"tag mono",href:E({expr:s}),children:s},s))]})]}),t(z,{of:r,children:({words:s,timezone:a,times:l})=>t(R,{title:s,class:"cron-times",children:t(J,{label:o(`Due times
计划时间`),columns:uc(a),rows:l,keyOf:({time:i})=>i,empty:o(`This expression has no future times.
不会再触发。`)})})})]})}V(["leader","主节点"]);function fc({from:e,until:n,restarted:r}){let s=Q($(n)-$(e)),a=r?o(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):o(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:$(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var Ho=[["leader","leader_elected,leader_transferred"],["node","node_joined,node_lost,node_stopped,node_back,node_left,agent_restarted,agent_crashed,version_changed"],["problem","problem_started,problem_ended"],["cluster","format_raised,clock_set,backup_restored"]];function hc({from:e,to:n,problem:r,text:s,kind:a},l){return l==="problem"?`${A(r??"")}: ${s}`:a==="agent_crashed"?o(`Restarted after a crash, a kill or a power cut
在崩溃、被强制终止或断电后重新启动`):e?n?`${e} → ${n}`:a==="backup_restored"?o(`Backup of {from}
{from} 的备份`,{from:e}):o(`Previously {from}
此前为 {from}`,{from:e}):""}function gc(e){let{seq:n,at:r,kind:s,node:a="",namespace:l,job:i,more:m=0,more_nodes:c=[]}=e,u=Ho.find(([,h])=>h.split(",").includes(s))?.[0]??"cluster",d=m>0&&o(`Other workers: {more} ({names})
另有 {more} 个工作节点（{names}）`,{more:m,names:c.join(", ")+(m>c.length?", …":"")}),p=[hc(e,u),d].filter(Boolean).join(" · ");return{id:`history ${n}`,at:$(r),kind:u,state:s,subject:a,detail:p,job:l&&i?T({namespace:l,job:i}):void 0}}var bc=()=>[{title:o(`Time
时间`),width:pe,cell:({at:e,job:n})=>t(C,{at:e,job:n})},{title:o(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>A(e)},{title:o(`Event
事件`),width:170,cell:({state:e})=>t(_,{state:e})},{title:o(`Subject
对象`),share:16,cell:({subject:e,job:n})=>n?t(Ge,{id:n}):e?t(ct,{names:[e]}):t(ue,{})},{title:o(`Details
详情`),cell:({subject:e,job:n,detail:r})=>t(O,{text:[n&&e,r].filter(Boolean).join(" · "),job:n})},{title:o(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(ee,{id:e})}],yc="draining,maintenance,standby,faulty";function wc(){let e=Ho.find(([d])=>d===w("kind"))?.[1],n=k(P("/v1/cluster-events",{kinds:e,per_page:1e3}),{on:["leader","node"],every:5e3}),r=k("/v1/outages",{on:["leader"],every:1e4}),s=k("/v1/nodes?role=server&per_page=1000",{on:["node"]}),a=k(`/v1/nodes?role=worker&state=${yc}&per_page=1000`,{on:["node"]}),l=k("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),i=[n,r,s,a,l],[m]=[n.data,r.data,l.data].sort((d,p)=>$(p?.incomplete?.complete_from)-$(d?.incomplete?.complete_from)),c=[...n.data?.items.map(gc)??[],...Qr.value,...r.data?.items.map(fc)??[],...[s,a].flatMap(({data:d})=>d?.items??[]).filter(d=>Zr(d.set_status,d)).map(d=>Kr(d,d.set_status)),...l.data?.items.map(d=>Xr(d))??[]],u=[...new Map(c.map(d=>[d.id,d])).values()].filter(({kind:d})=>!w("kind")||d===w("kind")).sort((d,p)=>p.at-d.at);return t(F,{title:o(`Events
事件`),fill:!0,children:[t(de,{children:[t(Fe,{name:"kind",label:o(`Kind
类型`),all:o(`Any kind
所有类型`),words:[...Ho.map(([d])=>d),"notification"]}),t("span",{class:"muted",children:o(`Delivered notifications and earlier drains appear only if this tab has seen them.
已送达的通知和较早的排空操作仅在本标签页观察到时才会显示。`)})]}),t(be,{of:i.find(({error:d})=>d)??{}}),t(ce,{of:m}),t(J,{main:!0,label:o(`Events
事件`),columns:bc(),rows:i.every(({data:d,error:p})=>d??p)?u:void 0,keyOf:({id:d})=>d,empty:o(`There are no events.
没有事件。`)})]})}function Xn({namespace:e,name:n}){let r=T({namespace:e,name:n});return t("a",{class:"name",href:P("/ui/executors",{ns:e,app:n}),title:r,children:t(Ue,{id:r})})}var vc=e=>({verb:o(`Delete
删除`),dangerous:!0,body:t("p",{children:o(`The app's executors can no longer register. An app cannot be deleted while a job or a run calls it.
该应用的执行器将无法再注册。仍被作业或运行调用的应用不能删除。`)}),targets:[{name:X(T(e)),requires:{to:"administer"},perform:()=>I("DELETE",P(`/v1/executor-apps/${encodeURIComponent(e.name)}`,{namespace:e.namespace}))}]});function kc({app:e}){return e.token_missing?t(_,{state:"missing",children:o(`token missing
缺少令牌`)}):e.executors>0?t(_,{state:"ok"}):t(_,{state:"degraded",children:o(`no executor
没有执行器`)})}var xc=()=>[{title:o(`App
应用`),cell:e=>t(Xn,{...e})},{title:o(`State
状态`),width:150,cell:e=>t(kc,{app:e})},{title:o(`Executors
执行器`),width:100,cell:e=>N(e.executors)},{title:o(`Running
运行中`),width:90,show:"minor",cell:e=>N(e.running)},{title:o(`Networks
网段`),show:"minor",cell:e=>t(O,{text:e.networks.join(", ")})},{title:o(`Token secret
令牌所在的机密`),show:"minor",cell:e=>t(O,{text:e.token_secret})},{...Ke(e=>[vc(e)]),width:90}],Tc=()=>[{title:o(`Address
地址`),cell:({address:e})=>t(O,{text:e})},{title:o(`Running
运行中`),width:90,cell:({running:e})=>N(e)},{title:o(`App
应用`),cell:({namespace:e,app:n})=>t(Xn,{namespace:e,name:n})},{title:o(`Registered
注册时间`),width:pe,cell:e=>t(C,{at:e.registered_at})}];function Cc(){return t(B,{children:[t("p",{children:o(`There are no executor apps. To connect an application:
没有执行器应用。接入应用的步骤：`)}),t("p",{children:o(`1. Set xxl_job_listen on the servers, and store the app's access token as a secret.
1. 在服务器上设置 xxl_job_listen，并将应用的访问令牌保存为机密。`)}),t("p",{children:o(`2. As an admin, apply a job file with an executor_app block.
2. 以管理员身份应用包含 executor_app 块的作业文件。`)}),t("p",{children:o(`3. Set the application's XXL-JOB admin address and token, and restart it.
3. 修改应用的 XXL-JOB 调度中心地址和令牌，然后重启应用。`)})]})}function Sc(){let e={on:["audit"],every:3e3},n=se("/v1/executor-apps",Qe(),e),r=se("/v1/executors",{...Qe(),app:w("app")},e,"executors"),s=w("app")&&!n.data?.next_page_token&&n.rows?.filter(({name:a})=>a===w("app"));return t(F,{title:o(`Executors
执行器`),children:[t("p",{class:"description",children:o(`Executors are instances of your applications. They run the handlers of xxl-job tasks.
执行器是应用的实例，负责运行 xxl-job 任务的处理器（JobHandler）。`)}),t(dt,{children:t(Et,{name:"app",label:o(`App
应用`)})}),n.data?.items.length===0&&!w("page")?t(Cc,{}):t(g,{children:[t(Pe,{label:o(`Executor apps
执行器应用`),list:s?{...n,rows:s}:n,columns:xc(),keyOf:T,empty:o(`No app matches the filter.
没有符合条件的应用。`)}),t(R,{title:o(`Registered executors
已注册的执行器`),children:t(Pe,{label:o(`Registered executors
已注册的执行器`),list:r,columns:Tc(),keyOf:({namespace:a,app:l,address:i})=>`${a}/${l} ${i}`,empty:o(`No executor is registered. If a server refused one, its log has the reason.
没有已注册的执行器。如果注册被拒绝，服务器的日志中有原因。`)})})]})]})}function sa({name:e,label:n}){let r=W(),s=ft(w(e),we()),a=({currentTarget:{value:i}})=>{let m=ft(`${i}Z`,0);m&&Je({...fs,[e]:it(ns(m,r))})},l=s?ve(s,r).slice(0,16):"";return t("input",{type:"datetime-local",name:e,"aria-label":n,defaultValue:l,onChange:a},`${r} ${Gr.value}`)}var aa=["-1h","-12h","-24h","-7d","-30d"];function Mt({usual:e=""}){let n=w("from")||e,r=w("to")!==""||n!==""&&!aa.includes(n),s=a=>{let l=ft(n,we())||ft("-24h",we()),i=m=>it(Math.ceil(m/6e4)*6e4);G(gt(a==="custom"?{from:i(l),to:i(we())}:{from:a,to:null}))};return t(g,{children:[t("select",{name:"period","aria-label":o(`Period
时间范围`),value:r?"custom":n,onChange:a=>s(a.currentTarget.value),children:[!e&&t("option",{value:"",children:o(`Any time
不限时间`)}),aa.map(a=>t("option",{value:a,children:o(`Last {duration}
最近{duration}`,{duration:Q(qe(a))})},a)),t("option",{value:"custom",children:o(`Custom range
自定义…`)})]}),r&&t("span",{class:"range",children:[t(sa,{name:"from",label:o(`From
从`)}),"–",t(sa,{name:"to",label:o(`To
到`)})]})]})}var ia="-24h",Uo=3,la=50;function Go({report:e,filter:n,children:r}){if(e.truncated)return t("span",{children:r});let a={...{ns:w("ns"),job:w("job"),q:w("q"),label:At("label")},state:"failed",by:"ended",from:e.from,to:e.to,...n};return t("a",{href:P("/ui/runs",a),children:r})}var ca=e=>o(`{n} failed run|{n} failed runs
{n} 次失败的运行`,{n:e}),_c=(e,n)=>[{title:o(`State
状态`),width:124,cell:r=>r.failing?t(_,{state:"failing"}):t(_,{state:"ok",children:o(`not failing
未在失败`)})},{title:o(`Failed runs
失败的运行`),width:100,show:"minor",cell:({namespace:r,job:s,runs:a})=>t(Go,{report:e,filter:{failure_group:n.id,ns:r,job:s},children:N(a)})}];function Pc({report:e,group:n}){let{id:r,jobs:s,failure:a}=n,l=s.map(T)[0]??"",i=w("open")===r,m=s.filter(({failing:u})=>u).map(js),c=m.length>1&&t(D,{action:{...Jn(m),verb:o(`Retry all failing jobs
重试仍在失败的作业`)}});return t(R,{title:a?t(mt,{of:n,job:l}):o(`No cause was recorded
没有记录原因`),actions:c,class:"failure",children:[t("p",{class:"spaced muted",children:[t(Go,{report:e,filter:{failure_group:r},children:ca(n.runs)}),t("span",{children:o(`{n} job|{n} jobs
{n} 个作业`,{n:s.length})}),n.runs>1&&t("span",{children:[t(C,{at:n.first_at})," – ",t(C,{at:n.last_at})]}),a?.kind==="exit"?n.error_line&&t(O,{cause:a,job:l}):t("span",{class:"error-line",children:n.error_line})]}),t(Ds,{jobs:i?s:s.slice(0,Uo),more:_c(e,n)}),s.length>Uo&&t("div",{class:"card-foot",children:t("button",{class:"link","aria-expanded":i,onClick:()=>G(E({open:i?null:r})),children:i?o(`Show fewer
收起`):o(`Show {n} more
显示其余 {n} 项`,{n:s.length-Uo})})})]})}function Rc({report:e}){let n=xe("groups")||la;return t(g,{children:[t(ce,{of:e}),e.truncated&&t(v,{tone:"warn",children:o(`Only the newest {n} failures are counted. Choose a shorter period for the others.
只统计了最近的 {n} 次失败。请选择更短的时段以查看其余的失败。`,{n:e.runs})}),e.runs===0&&t(B,{children:e.incomplete?o(`None of the stored records match.
已保存的记录中没有匹配项。`):o(`No run has failed in this period.
此时段内没有失败的运行。`)}),e.groups.slice(0,n).map(r=>t(Pc,{report:e,group:r},r.id)),e.groups.length>n&&t("button",{onClick:()=>G(E({groups:n+la})),children:o(`Show more causes
显示更多原因`)})]})}function Ac(){let e=P("/v1/failures",{...Ce(),from:w("from")||ia,to:w("to")}),n=k(e,{on:["run"]}),r=n.data,s=!!r?.runs&&t("span",{class:"spaced muted",children:[t(Go,{report:r,children:ca(r.runs)}),o(`{n} cause|{n} causes
{n} 种原因`,{n:r.groups.length})]});return t(F,{title:o(`Failures
失败`),aside:s,children:[t(de,{children:[t(He,{}),t(Mt,{usual:ia})]}),t(z,{of:n,children:a=>t(Rc,{report:a})})]})}var ma=e=>/(?<!\$)\$\{/.test(e),da=e=>/(?<!\$)\$\{expr\./.test(e),ua=e=>e.split("${").join("$${"),pa=e=>e.split("$${").join("${"),Me=(e=[],n,r)=>e.map((s,a)=>a===n?{...s,...r}:s),Be=(e=[],n)=>e.filter((r,s)=>s!==n),Bt=(e=[],n,r)=>[...e.filter(s=>s!==n),...r?[n]:[]];function Yn(e,n=[]){let r=n.length+1;for(;n.some(({name:s})=>s===`${e}${r}`);)r++;return`${e}${r}`}function fa({tasks:e=[],notify:n=[]},r=""){let s=JSON.stringify([e,n]);return s.includes(`{tasks.${r}.`)||s.includes(`"tasks.${r}.`)}function ha(e,n,r){let s=a=>a===""&&!n?r:a;return{...e,schedules:e.schedules?.map(a=>({...a,timezone:s(a.timezone)}))}}function Qo(e,n,r){let s=e.tasks?.[n]?.name,a=i=>i===s?r:i,l=e.tasks?.map(i=>({...i,depends_on:i.depends_on&&[...new Set(i.depends_on.flatMap(m=>a(m)??e.tasks?.[n]?.depends_on??[]))],shards:i.shards&&{...i.shards,items_from:a(i.shards.items_from)}}));return{...e,tasks:r===void 0?Be(l,n):Me(l,n,{name:r}),output_from:a(e.output_from),notify:e.notify?.filter(({task:i})=>r!==void 0||i!==s).map(i=>({...i,task:a(i.task),params_from:a(i.params_from)}))}}var Lc={exec:{process:!0},shell:{process:!0,script:!0},podman:{process:!0,image:!0},http:{request:!0},"xxl-job":{handler:!0}},zt=e=>Lc[e||"exec"]??{};function ga(e,n,r){let{process:s,script:a,image:l,request:i,handler:m}=zt(n);return{driver:n,command:s?e.command:void 0,args:s&&!a?e.args:void 0,env:s?e.env:void 0,user:s?e.user??r:void 0,shell:void 0,http:i?{url:""}:void 0,handler:m?{app:"",name:""}:void 0,shards:e.shards?.per_executor?void 0:e.shards,container:l?{image:""}:void 0}}var eo=({handler:e,shards:n})=>n?.per_executor?"broadcast":e?.routing||"round_robin";function ba({handler:e,shards:n},r){return r==="broadcast"?{handler:{...e,routing:void 0},shards:{...n,per_executor:!0}}:{handler:{...e,routing:r},shards:n?.per_executor?void 0:n}}function ya({name:e,driver:n,command:r,http:s,container:a,handler:l}){return l?!e||!l.app||!l.name:!e||!(zt(n).process&&!a?r:s?.url??a?.image??!0)}function wa(e,n){let r=new Set(n?.tasks?.map(({command:a})=>a)),s=({driver:a,command:l})=>zt(a).script&&l?.includes(`
`)&&!r.has(l)?l.replace(/\n?$/,`
`):l;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}var va=e=>e.split(/[,，]/).map(n=>n.trim()).filter(Boolean);function ka({operator:e="=",value:n="",values:r=[]}){if(e!=="="&&e!=="in")return;let s=e==="in"?r:[n];return s.every(a=>va(a)[0]===a)?s:void 0}function Ko(e){let n=va(e);return n.length===1?{operator:void 0,value:n[0],values:void 0}:{operator:"in",value:void 0,values:n}}var xa=({overlap_by:e=[],schedules:n=[]},r="")=>e.includes(r)||n.some(({params:s={}})=>Object.hasOwn(s,r));function Zo({add:e=[],mute:n=[]},r,s){return e.includes(s)||r.includes(s)&&!n.includes(s)&&!n.includes("all")}function Ta(e=[],n,r,s,a){let l=e.find(c=>c.name===n)??{name:n},i={...l,add:Bt(l.add,s,!1),mute:Bt(l.mute,s,!1)};return Zo(i,r,s)!==a&&i[a?"add":"mute"].push(s),(e.includes(l)?e.map(c=>c===l?i:c):[...e,i]).filter(({add:c,mute:u,after_failures:d})=>!!c?.length||!!u?.length||!!d)}function Ca(e,n){let r=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,n))){let l=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];l&&(s=`${l} ${r.get(l)??0}`,r.set(l,(r.get(l)??0)+1))}return s}V(["off","已关闭"]);var en=Vr(0),Xo=zr([]);function U({label:e,value:n,onChange:r,error:s,hint:a=s,rows:l,wide:i,type:m="text",...c}){let u=hn(),d=s!==void 0;ke(()=>{if(d)return en.value++,()=>{en.value--}},[d]);let p={...c,id:u,value:n??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-invalid":d,"aria-describedby":a&&`${u}-hint`,onInput:h=>r(h.currentTarget.value)};return t("div",{class:i??l?"field wide":"field",children:[t("label",{for:u,children:e}),l?t("textarea",{...p,class:"mono",rows:Math.min(20,Math.max(l,p.value.split(`
`).length))}):t("input",{...p,type:m}),a&&t("small",{id:`${u}-hint`,children:a})]})}function Ze({value:e,onChange:n,hint:r,...s}){let a=e??"",[l]=x(ma(a)),[i]=x(da(a)),m=Wr(Xo),c=s.rows??(a.includes(`
`)?1:void 0);if(!l)return t(U,{...s,rows:c,hint:r,value:pa(a),onChange:p=>n(ua(p))});let u=i?o(`This value contains an expression. Edit it as HCL.
此值包含表达式，请以 HCL 编辑。`):o("In this value, ${…} is replaced when the task starts. Write $${ for the characters themselves.\n此值中的 ${…} 会在任务启动时被替换。如需这些字符本身，请写 $${。"),d=i?a.replace(/(?<!\$)\$\{expr\.(\d+)\}/g,(p,h)=>`\${${m[Number(h)]?.source??""}}`):a;return t(U,{...s,rows:c,hint:u,readOnly:i,value:d,onChange:n})}function je({label:e,name:n,value:r,options:s,onChange:a}){let l=Object.entries(r in s?s:{...s,[r]:r});return t(ne,{label:e,name:n,value:r,options:l,onChange:i=>a(i.currentTarget.value)})}function De({label:e,checked:n=!1,onChange:r}){return t(Ne,{label:e,checked:n,onChange:s=>r(s.currentTarget.checked)})}function qt({label:e,children:n}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:n})]})}var Sa=[86400,3600,60,1];function Ct({label:e,name:n,value:r,placeholder:s,onChange:a}){let[{amount:l,unit:i},m]=x(()=>{let d=qe(r??"")/1e3,p=d?Sa.find(h=>d%h===0)??1:60;return{amount:d?String(d/p):"",unit:p}}),c=(d,p)=>{m({amount:d,unit:p}),a(Number(d)?`${(Number(d)*p).toFixed(3)}s`:void 0)},u=[o(`days
天`),o(`hours
小时`),o(`minutes
分钟`),o(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{type:"number",name:n,min:0,step:"any","aria-label":e,placeholder:s,value:l,onInput:d=>c(d.currentTarget.value,i)}),t("select",{name:`${n}-unit`,"aria-label":o(`Unit of: {field}
{field}的单位`,{field:e}),value:i,onChange:d=>c(l,Number(d.currentTarget.value)),children:Sa.map((d,p)=>t("option",{value:d,children:u[p]},d))})]})]})}function Yo({of:e}){return t(g,{children:[...new Set(e.map(({summary:n,detail:r})=>r||n))].map(n=>t(v,{tone:"bad",children:t("span",{lang:"en",children:n})},n))})}function $e({title:e,problems:n=[],onRemove:r,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(Yo,{of:n}),r&&t("button",{type:"button",class:"link remove","aria-label":`${o(`Remove
移除`)} ${e}`,onClick:r,children:o(`Remove
移除`)})]})}function _a({spec:e,change:n,problemsOf:r}){let s=k(P("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a={failure:o(`A run fails
运行失败`),recovered:o(`The job recovers
作业恢复`),missed:o(`A run is missed
错过运行`),late:o(`A run is late
运行延迟`),success:o(`A run succeeds
运行成功`)},l=({items:i})=>{let m=i.filter(c=>!c.spec.every);return m.length===0?t(B,{children:o(`This namespace has no receivers.
此命名空间没有接收方。`)}):m.map(({spec:{name:c,kind:u,on:d=[]}})=>{let p=e.receivers?.findIndex(h=>h.name===c)??-1;return t($e,{title:c,problems:r(`receiver ${p}`),children:t(qt,{label:o(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:c,kind:u}),children:Object.entries(a).map(([h,f])=>t(De,{label:f,checked:Zo(e.receivers?.[p]??{},d,h),onChange:b=>n({receivers:Ta(e.receivers,c,d,h,b)})},h))})},c)})};return t(R,{title:o(`Alerts
告警`),actions:t(D,{action:zn(e.namespace)}),children:t(z,{of:s,children:l})})}function Nc(e=""){if(/^\w+$/.test(e))return o(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function Pa({spec:e,change:n,problemsOf:r}){let{params:s=[]}=e,a=()=>n({params:[...s,{name:Yn("param",s),default:""}]}),l={"":o(`Text
文本`),number:o(`Number
数字`),bool:o(`True or false
布尔值`)};return t(R,{title:o(`Parameters
参数`),actions:t("button",{onClick:a,children:o(`Add a parameter
添加参数`)}),children:[s.length===0&&t(B,{children:o(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),s.map((i,m)=>{let c=d=>n({params:Me(s,m,d)}),u=xa(e,i.name)&&s.filter(({name:d})=>d===i.name).length===1;return t($e,{title:`${o(`Parameter
参数`)} ${m+1}`,problems:r(`param ${m}`),onRemove:u?void 0:()=>n({params:Be(s,m)},!0),children:[t(U,{label:o(`Parameter name
参数名称`),name:"param",value:i.name,readOnly:u,hint:u?o(`A schedule or overlap_by uses it, so it can only be renamed as HCL.
计划或 overlap_by 使用了此参数，只能在 HCL 中重命名。`):Nc(i.name),onChange:d=>c({name:d})}),t(je,{label:o(`Type
类型`),name:"type",value:i.type==="string"?"":i.type??"",options:l,onChange:d=>c({type:d})}),!i.required&&t(U,{label:o(`Default value
默认值`),name:"default",value:i.default,onChange:d=>c({default:d})}),t(U,{label:o(`Description
描述`),name:"param-description",wide:!0,value:i.description,onChange:d=>c({description:d})}),t(De,{label:o(`Required
必填`),checked:i.required,onChange:d=>c({required:d,default:d?void 0:""})})]},m)})]})}var tn="label.",Ra=({id:e,of:n})=>t("datalist",{id:e,children:[...new Set(n)].sort().map(r=>t("option",{value:r},r))});function $c({rule:e,change:n}){let r=hn(),s=k("/v1/nodes?per_page=1000").data?.items??[],a=ka(e),[l,i]=x(a?.join(", ")),{attribute:m=""}=e,c=m.startsWith(tn)?m.slice(tn.length):void 0;if(!a||c===void 0&&m!=="name")return t("p",{class:"wide",children:[t("code",{children:`${m} ${e.operator??"="} ${JSON.stringify(e.values??e.value??"")}`})," ",t("span",{class:"muted",children:o(`This rule can only be edited as HCL.
此规则只能以 HCL 编辑。`)})]});let u=d=>{i(d),n(Ko(d))};return t(g,{children:[t(je,{label:o(`Choose nodes by
节点选择方式`),name:"node-attribute",value:c===void 0?"name":tn,options:{name:o(`Name
名称`),[tn]:o(`Label
标签`)},onChange:d=>n({attribute:d})}),c!==void 0&&t(U,{label:o(`Label key
标签的键`),name:"node-label",list:`${r}-keys`,value:c,error:c?void 0:o(`Required
必填`),onChange:d=>n({attribute:tn+d.trim()})}),t(U,{label:c===void 0?o(`Node names
节点名称`):o(`Label values
标签的值`),name:"node-values",list:`${r}-values`,value:l,hint:o(`One or more, separated by commas.
可填写多个，用逗号分隔。`),error:a.length>0?void 0:o(`Required
必填`),onChange:u}),t(Ra,{id:`${r}-keys`,of:s.flatMap(({labels:d})=>Object.keys(d??{}))}),t(Ra,{id:`${r}-values`,of:s.flatMap(({name:d,labels:p})=>c===void 0?d:p?.[c]??[])})]})}function Aa({spec:{constraints:e=[],workspace:n},change:r,problemsOf:s}){let a=()=>r({constraints:[...e,{attribute:"name",...Ko("")}]});return t(R,{title:o(`Nodes and workspace
节点与工作区`),actions:t("button",{onClick:a,children:o(`Add a node rule
添加节点规则`)}),children:[t("p",{class:"item muted",children:t("span",{class:"wide",children:e.length>0?o(`Each task runs on a node that meets all these rules.
每个任务都在满足以下全部规则的节点上运行。`):o(`Add a rule to choose nodes by name or label.
添加规则即可按名称或标签选择节点。`)})}),e.map((l,i)=>t($e,{title:`${o(`Node rule
节点规则`)} ${i+1}`,problems:s(`constraint ${i}`),onRemove:()=>r({constraints:Be(e,i)}),children:t($c,{rule:l,change:m=>r({constraints:Me(e,i,m)})},e.length)},i)),t($e,{title:o(`Workspace
工作区`),children:t("div",{class:"field wide",children:[t(De,{label:o(`Share a workspace between the tasks
任务之间共享工作区`),checked:n,onChange:l=>r({workspace:l})}),t("small",{children:o(`Each run gets an empty working directory on one node. Its tasks must run as the same user.
每次运行会在一个节点上获得一个空的工作目录，各任务必须以同一用户运行。`)})]})})]})}var Ec=100;function La(e){let n=JSON.stringify(e),[r,s]=x({of:"",text:""});oe(()=>{let c=!1,u=()=>{Mo(JSON.parse(n)).then(p=>c||s({of:n,text:p}),p=>{c||(s(h=>({...h,of:n,error:K(p)})),Sn(K(p))&&(d=setTimeout(u,$t)))})},d=setTimeout(u,Ec);return()=>{c=!0,clearTimeout(d)}},[n]);let{plan:a,error:l,request:i,answered:m}=Vn({name:Io,text:r.text,variables:""},"");return r.error?{text:r.text,error:r.error,current:r.of===n}:{text:r.text,plan:a,error:l,current:r.of===n&&m===i}}function Na({spec:{namespace:e=""},reviewed:{text:n,plan:r,error:s,current:a},base:l,blocked:i,onSaved:m,onDiscard:c}){let[u,d]=x({}),p=r?.jobs[0],h=l===0&&p!==void 0&&p.action!=="create",f=i||(h?o(`A job with this name already exists. Choose another name.
已存在同名作业，请换一个名称。`):""),b=async()=>{!r||!p||(d({busy:!0}),await Qn(r,[{job:p.job,version:l}]),wn(),m())},y=t(Cn,{class:"primary save",off:!a||!r||!Xt(r)||f!==""||u.busy,denied:ze({to:"apply",namespace:e}),onClick:()=>{b().catch(S=>d({error:K(S).message}))},children:o(`Save
保存`)});return t("div",{class:"stack review",children:[t(R,{title:o(`Planned changes
保存后的效果`),actions:y,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":o(`Planned changes
保存后的效果`),"aria-busy":!a,children:[u.error&&t(v,{tone:"bad",children:u.error}),f&&t(B,{children:f}),!f&&s&&(s.diagnostics.length>0?t(Yo,{of:s.diagnostics}):t(v,{tone:"bad",children:s.message})),!f&&r&&t(Gn,{plan:r})]})}),t(R,{title:o(`Job file
作业文件`),actions:c&&t("button",{onClick:c,children:o(`Discard changes
放弃修改`)}),children:t("pre",{tabIndex:0,role:"group","aria-label":o(`Job file
作业文件`),children:n})})]})}var to=["MON","TUE","WED","THU","FRI","SAT","SUN"],Fc=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function $a({cron:e="",every:n,at:r}){let[s,a="0",l="9",i="*",m="*"]=Fc.exec(e)??[],c={time:`${l.padStart(2,"0")}:${a.padStart(2,"0")}`,days:m==="*"?to.slice(0,5):m.split(","),day:i==="*"?"1":i};return n||r?{...c,repeat:n?"interval":"at"}:!s||i!=="*"&&m!=="*"?{...c,repeat:"cron"}:{...c,repeat:m!=="*"?"weekly":i!=="*"?"monthly":"daily"}}function Ea(e,{time:n,days:r,day:s}){let[a=0,l=0]=n.split(":").map(Number),i=e==="monthly"?s:"*",m=e==="weekly"?to.filter(c=>r.includes(c)).join():"*";return n&&i&&m?`${l} ${a} ${i} * ${m}`:""}var Oc=["UTC",...Intl.supportedValuesOf("timeZone")],er=()=>({cron:"0 9 * * *",timezone:""}),tr=Intl.DateTimeFormat().resolvedOptions().timeZone;function Oa({timezone:e,namespace:n=""}){let{data:r,error:s}=k(P("/v1/defaults",{per_page:1e3})),a=r?.items.find(l=>l.namespace===(n||"default"));return{zone:e??a?.timezone,unknown:r?"":s?.message??o(`Loading…
加载中…`)}}var Fa=e=>[e.only_on,e.blackout,e.jitter,e.not_before,e.not_after,e.day_match].some(Boolean);function jc({spec:e,schedule:n,zone:r}){let{cron:s}=n,a={expr:s,tz:r,n:3,lang:me.value,job:e.name,namespace:e.namespace},{data:l}=k(s?P("/v1/cron",a):null);return t("p",{class:"wide upcoming",role:"status",children:[l&&t("strong",{children:`${l.words} (${l.timezone})`}),Fa(n)&&o(`A calendar or other settings of this schedule change its times. The plan lists them.
此计划的日历或其他设置会改变触发时间，实际时间见变更预览。`),!Fa(n)&&l?.times.map(({time:i})=>t("span",{class:"ticking",children:gs(Date.parse(i),Nt(l.timezone))},i))]})}function Dc({schedule:e,zone:n,change:r}){let[{repeat:s,...a},l]=x(()=>$a(e)),i=(c,u=s)=>{l({...a,...c,repeat:u});let d=u==="cron"?e.cron??"":Ea(u,{...a,...c}),p={at:void 0,every:void 0,from:void 0,cron:void 0};r(u==="interval"?{...p,every:"1h",day_match:void 0}:{...p,cron:d})},m={daily:o(`Every day
每天`),weekly:o(`Every week
每周`),monthly:o(`Every month
每月`),interval:o(`At an interval
按固定间隔`),cron:o(`Cron expression
Cron 表达式`),...s==="at"&&{at:o(`At fixed times
在指定时间`)}};return t(g,{children:[t(je,{label:o(`Repeat
重复`),name:"repeat",value:s,options:m,onChange:c=>i({},c)}),s==="monthly"&&t(U,{label:o(`Day of the month
每月几号`),name:"day",type:"number",value:a.day,onChange:c=>i({day:c})}),["daily","weekly","monthly"].includes(s)&&t(U,{label:o(`Time of day
时间`),name:"time",type:"time",value:a.time,onChange:c=>i({time:c})}),s==="interval"&&t(Ct,{label:o(`Interval
间隔`),name:"every",value:e.every,onChange:c=>r({every:c})}),s==="cron"&&t(U,{label:o(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:c=>r({cron:c})}),t(U,{label:o(`Time zone
时区`),name:"timezone",list:"zones",placeholder:n,value:e.timezone,onChange:c=>r({timezone:c})}),s==="weekly"&&t(qt,{label:o(`Days of the week
星期`),children:to.map((c,u)=>t(De,{label:yt(`2024-01-0${u+1}`,{weekday:"short"}),checked:a.days.includes(c),onChange:d=>i({days:Bt(a.days,c,d)})},c))})]})}function ja({spec:e,change:n,problemsOf:r,inherited:s}){let a=({timezone:m})=>m?.length?m:s??(m===""?tr:"UTC"),{schedules:l=[]}=e,i=t("button",{onClick:()=>n({schedules:[...l,er()]}),children:o(`Add a schedule
添加计划`)});return t(R,{title:o(`Schedule
计划`),actions:i,children:[l.length===0&&t(B,{children:o(`The job has no schedule.
此作业没有计划。`)}),l.map((m,c)=>t($e,{title:`${o(`Schedule
计划`)} ${c+1}`,problems:r(`schedule ${c}`),onRemove:()=>n({schedules:Be(l,c)},!0),children:[t(Dc,{schedule:m,zone:a(m),change:u=>n({schedules:Me(l,c,u)})}),m.params&&t("div",{class:"wide",children:[o(`Parameters
参数`)," ",t(We,{of:m.params})]}),m.cron&&t(jc,{spec:e,schedule:m,zone:a(m)})]},c)),t("datalist",{id:"zones",children:Oc.map(m=>t("option",{value:m},m))})]})}var nr=()=>({round_robin:o(`Round robin
轮询`),failover:o(`Failover
故障转移`),least_busy:o(`Least busy
最空闲`),consistent_hash:o(`Consistent hash
一致性哈希`),broadcast:o(`Broadcast
分片广播`)});function Da({job:{namespace:e,spec:n}}){let r=n?.tasks.flatMap(s=>s.handler?{...s.handler,task:s.name,routing:eo(s)}:[]);return r?.length?t(J,{label:o(`Handler
处理器`),rows:r,columns:[{title:o(`Task
任务`),show:"minor",cell:({task:s})=>t(O,{text:s})},{title:o(`Handler
处理器`),cell:({name:s})=>t(O,{text:s})},{title:o(`App
应用`),cell:({app:s})=>t(Xn,{namespace:e,name:s})},{title:o(`Parameters
参数`),cell:({params:s})=>s?t("code",{title:s,children:s}):t(ue,{})},{title:o(`Routing
路由策略`),width:150,cell:({routing:s})=>nr()[s]??s}],keyOf:({task:s})=>s,empty:""}):null}var Ia=/^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u;function Ic([e,n],r){let s=/^\$\{secrets\.([^}]+)\}$/.exec(n)?.[1];return{name:e,value:s??n,secret:s!==void 0,key:r}}function Ja({task:e,change:n}){let[r,s]=x(()=>Object.entries(e.env??{}).map(Ic)),a=i=>{s(i);let m=i.filter(({name:c,value:u,secret:d})=>c&&(!d||Ia.test(u)));n({env:Object.fromEntries(m.map(({name:c,value:u,secret:d})=>[c,d?`\${secrets.${u}}`:u]))})},l=()=>s([...r,{name:"",value:"",secret:!1,key:(r.at(-1)?.key??0)+1}]);return t(g,{children:[r.map(({name:i,value:m,secret:c,key:u},d)=>{let p=y=>a(Me(r,d,y)),h=c?U:Ze,f=i?r.slice(0,d).some(y=>y.name===i):m!=="",b=c&&i!==""&&!Ia.test(m);return t("div",{class:"wide row",children:[t(U,{label:o(`Variable
变量`),name:"env",value:i,error:f?o(`Each variable needs its own name.
变量名称不能为空或重复。`):void 0,onChange:y=>p({name:y})}),t(h,{label:c?o(`Name of the secret
机密名称`):o(`Value
值`),name:"env-value",value:m,error:b?o(`Enter the name of a secret.
请输入机密的名称。`):void 0,onChange:y=>p({value:y})}),t(De,{label:o(`From a secret
取自机密`),checked:c,onChange:y=>p({secret:y})}),t("button",{class:"link",onClick:()=>a(Be(r,d)),children:o(`Remove
移除`)})]},u)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:l,children:o(`Add an environment variable
添加环境变量`)})})]})}var Ma=()=>Lt.value?.as?.[0],or=e=>({name:e,driver:"shell",user:Ma()}),no=({driver:e})=>zt(e).process;function Jc({task:{args:e=[]},change:n}){return t(g,{children:[e.map((r,s)=>t("div",{class:"wide row",children:[t(Ze,{label:o(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:r,onChange:a=>n({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>n({args:Be(e,s)},!0),children:o(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>n({args:[...e,""]}),children:o(`Add an argument
添加命令行参数`)})})]})}function Mc({task:e,change:n}){let{handler:r,shards:s}=e,a=i=>n({handler:{...r,...i}}),l=nr();return s&&!s.per_executor&&delete l.broadcast,t(g,{children:[t(U,{label:o(`App
应用`),name:"app",value:r?.app,onChange:i=>a({app:i})}),t(U,{label:o(`Handler
处理器`),name:"handler",value:r?.name,onChange:i=>a({name:i})}),t(je,{label:o(`Routing
路由策略`),name:"routing",value:eo(e),options:l,onChange:i=>n(ba(e,i))}),t(Ze,{label:o(`Parameters
参数`),name:"params",rows:2,value:r?.params,onChange:i=>a({params:i})})]})}function Bc({task:e,change:n}){let{http:r,container:s}=e,a={name:"command",value:e.command,onChange:l=>n({command:l})};if(r){let l=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(i=>[i,i]));return t(g,{children:[t(je,{label:o(`Method
请求方法`),name:"method",value:r.method??"",options:{"":o(`Default
默认`),...l},onChange:i=>n({http:{...r,method:i}})}),t(Ze,{label:"URL",name:"url",wide:!0,value:r.url,onChange:i=>n({http:{...r,url:i}})}),t(Ze,{label:o(`Request body
请求体`),name:"body",rows:2,value:r.body,onChange:i=>n({http:{...r,body:i}})}),t(U,{label:o(`Expected response
预期响应`),name:"expected-body",wide:!0,rows:r.expected_body?.includes(`
`)?1:void 0,hint:o(`Optional. A regular expression that must match a part of the response's body.
可选。响应正文中必须有内容匹配此正则表达式。`),value:r.expected_body,onChange:i=>n({http:{...r,expected_body:i||void 0}})})]})}return e.handler?t(Mc,{task:e,change:n}):zt(e.driver).script?t(Ze,{...a,label:o(`Script
脚本`),rows:3}):no(e)?t(g,{children:[s&&t(Ze,{label:o(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:l=>n({container:{...s,image:l}})}),t(Ze,{...a,label:o(`Program
程序`),wide:!0}),t(Jc,{task:e,change:n})]}):t("p",{class:"wide muted",children:o(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function zc({task:e,change:n}){let{retry:r}=e,s=a=>n({retry:a?{...r,attempts:Math.trunc(Number(a))}:void 0});return t(g,{children:[t(Ct,{label:o(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>n({timeout:a})}),t(U,{label:o(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",type:"number",value:r?.attempts?.toString(),onChange:s}),(r?.attempts??0)>1&&t(Ct,{label:o(`Wait before the first retry
首次重试前等待`),name:"backoff",value:r?.backoff,onChange:a=>n({retry:{...r,backoff:a}})})]})}function qc({spec:e,change:n,at:r}){let[s,a]=x(e.tasks?.[r]?.name??""),l=d=>d!==""&&!e.tasks?.some((p,h)=>h!==r&&p.name===d),i=d=>{a(d),l(d)&&n(Qo(e,r,d))},[m]=x(fa(e,s)),c=s===e.tasks?.[r]?.name?void 0:o(`Each task needs its own name.
任务名称不能为空或重复。`),u=m?o(`Its output is used, so it can only be renamed as HCL.
它的输出被引用，因此只能以 HCL 重命名。`):c;return t(U,{label:o(`Task name
任务名称`),name:"task",value:s,readOnly:m,hint:u,error:c,onChange:i})}function Ba({spec:e,change:n,problemsOf:r}){let{tasks:s=[]}=e,a=()=>{let i=s.slice(-1).map(({name:m=""})=>m);n({tasks:[...s,{...or(Yn("task",s)),depends_on:i}]})},l={shell:o(`Shell script
Shell 脚本`),exec:o(`Program
程序`),http:o(`HTTP request
HTTP 请求`),podman:o(`Container
容器`),"xxl-job":o(`XXL-JOB handler
XXL-JOB 处理器`)};return t(R,{title:o(`Tasks
任务`),actions:t("button",{onClick:a,children:o(`Add a task
添加任务`)}),children:s.map((i,m)=>{let c=(p,h)=>n({tasks:Me(s,m,p)},h),u=s.length>1?()=>n(Qo(e,m),!0):void 0,d=i.driver||"exec";return t($e,{title:`${o(`Task
任务`)} ${m+1}`,problems:r(`task ${m}`),onRemove:u,children:[t(qc,{spec:e,change:n,at:m}),t(je,{label:o(`Type
类型`),name:"driver",value:d,options:d in l?l:{},onChange:p=>c(ga(i,p,Ma()))}),no(i)&&t(U,{label:o(`Run as user
运行用户`),name:"user",value:i.user,onChange:p=>c({user:p})}),t(Xo.Provider,{value:i.exprs??[],children:[t(Bc,{task:i,change:c},d),no(i)&&t(Ja,{task:i,change:c})]}),s.length>1&&t(qt,{label:o(`Starts after
在这些任务之后启动`),children:s.map(({name:p=""},h)=>h!==m&&t(De,{label:p,checked:i.depends_on?.includes(p),onChange:f=>c({depends_on:Bt(i.depends_on,p,f)})},h))}),(no(i)||(i.http??i.handler))&&t(zc,{task:i,change:c})]},m)})})}var Wc=50,Vc=({tasks:e=[]})=>e.length<=Wc&&e.every(({shards:n})=>n?.range?.every(Number.isSafeInteger)??!0);function Hc({spec:e,change:n,problemsOf:r,isNew:s}){let a={"":o(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:o(`Skip the new run
跳过新的运行`),queue:o(`Start the new run afterwards
等它结束后再运行`),replace:o(`Stop the earlier run
停止上次运行`),allow:o(`Run both
同时运行`)},l={rows:e.description?.includes(`
`)?1:void 0,value:e.description};return t(R,{title:o(`Job
作业`),children:t($e,{title:o(`Job
作业`),problems:r("job"),children:[t(U,{label:o(`Name
名称`),name:"name",readOnly:!s,value:e.name,onChange:i=>n({name:i})}),t(U,{label:o(`Namespace
命名空间`),name:"namespace",readOnly:!s,value:e.namespace,onChange:i=>n({namespace:i})}),t(U,{...l,label:o(`Description
描述`),name:"description",wide:!0,onChange:i=>n({description:i})}),t(je,{label:o(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:e.overlap??"",options:a,onChange:i=>n({overlap:i})}),t(Ct,{label:o(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:e.timeout,onChange:i=>n({timeout:i})})]})})}function Uc({job:e,original:n,reload:r}){let s=`form ${e}`,[a,l]=x(()=>gn("sessionStorage",s)),[i,m]=x(0);ke(()=>Rt("sessionStorage",s,a),[s,a]);let{spec:c,base:u}=a??n,{zone:d,unknown:p}=Oa(c),h=La(ha(wa(c,n.spec),d,tr)),f=Kn(e),[b]=f,y=b!==void 0&&(b.version>u||!!b.deleted_at),S=!c.name||(c.tasks?.some(ya)??!0),j=h.current&&!S?h.error?.diagnostics??[]:[],q={spec:c,change:(Xe,le)=>{if(le&&en.value>0){Ve(o(`Correct the marked fields.
请更正标出的字段。`));return}l((Pt=n)=>({...Pt,spec:{...Pt.spec,...Xe}})),le&&m(i+1)},problemsOf:Xe=>j.filter(({line:le})=>le>0&&Ca(h.text,le)===Xe)},ae=()=>{Rt("sessionStorage",s,void 0),r()},Re=()=>{Rt("sessionStorage",s,void 0),Ve(o(`Saved.
已保存。`)),G(Ae(T(h.plan?.jobs[0]?.job??{namespace:"",name:""})))},ie=y?o(`The job was changed or deleted after you opened it, so this form cannot be saved.
打开表单后，此作业已被修改或删除，因此无法保存。`):"",Ie=en.value>0?o(`Correct the marked fields.
请更正标出的字段。`):"";return t(g,{children:[t(Zn,{versions:f,form:!0}),y&&t(v,{tone:"bad",children:[ie," ",t("button",{class:"link",onClick:ae,children:o(`Discard my changes and reload
放弃我的更改并重新加载`)})]}),t("div",{class:"columns uneven job-form",children:[t("div",{class:"stack",children:[t(Hc,{...q,isNew:u===0}),t(ja,{...q,inherited:d}),t(Ba,{...q}),t(Aa,{...q}),t(Pa,{...q}),t(_a,{...q})]},i),t(Na,{spec:c,reviewed:h,base:u,blocked:ie||Ie||p||(S?o(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""),onSaved:Re,onDiscard:a&&ae})]})]})}function Gc({job:e,reload:n}){let[r,s]=x({});return oe(()=>{if(!e){s({data:{base:0,spec:{namespace:kn(),schedules:[er()],tasks:[or("main")]}}});return}Jo(e).then(({spec:a={},version:l})=>s({data:{spec:a,base:l}}),a=>s({error:K(a)}))},[e]),t(z,{of:r,children:a=>Vc(a.spec)?t(Uc,{job:e,original:a,reload:n}):t(v,{tone:"info",children:o(`This job is too large for the form. Edit it as HCL.
此作业太大，无法使用表单。请以 HCL 编辑。`)})})}function Qc(){let e=w("job"),[n,r]=x(0),s=t("a",{class:"button",href:P("/ui/apply",{job:e}),children:o(`Edit as HCL
以 HCL 编辑`)});return t(F,{title:e?o(`Edit {job}
编辑 {job}`,{job:X(e)}):o(`New job
新建作业`),actions:s,children:Tt.value?t(Gc,{job:e,reload:()=>r(n+1)},[Tt.value,e,n].join()):t(Te,{})})}var Kc=250;function Wt({dryRun:e}){let n=te(null),[r,s]=x(),[a,l]=x(!0);return oe(()=>{let i=n.current?.closest("form");if(!i)return;let[m,c]=[0,0],u=async()=>{let p=c,h=i.checkValidity()?await e(new FormData(i)).catch(f=>t(v,{tone:"warn",children:K(f).message})):o(`Fill in the required fields to see a preview.
填写必填项后显示预览。`);p===c&&(s(h),l(!1))},d=()=>{c++,l(!0),clearTimeout(m),m=setTimeout(()=>{u()},Kc)};return u(),i.addEventListener("input",d),()=>{clearTimeout(m),i.removeEventListener("input",d)}},[e]),t("div",{class:"preview",ref:n,"aria-live":"polite","aria-busy":a,children:[t("h3",{children:o(`Preview
预览`)}),r]})}var rr=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],oo=10;function Zc({job:e}){let n=T(e),r=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return t("p",{children:[X(n),": ",t(C,{at:e.first,job:n})," – ",t(C,{at:e.last,job:n})," ",r>0&&o(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:r})," ",jt(e.note??"",n)]})}function sr(e){let n=s=>e.reduce((a,l)=>a+l[s],0),r=e.flatMap(s=>s.jobs);return t(g,{children:[t("p",{children:[t("strong",{children:o(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:n("queued")})})," ",n("left_out")>0&&o(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:n("left_out")})]}),r.slice(0,oo).map((s,a)=>t(Zc,{job:s},a)),r.length>oo&&o(`and {n} more
另有 {n} 项`,{n:r.length-oo})]})}var ar=e=>o(`{n} run was queued.|{n} runs were queued.
已将 {n} 次运行加入队列。`,{n:e});function ir({queued:e,jobs:n}){if(e===0)throw new fe(n[0]?.note??o(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`));return e}var qa=({zone:e})=>t(g,{children:[t("div",{class:"columns",children:[t($o,{name:"from",label:o(`From
从`),zone:e,required:!0}),t($o,{name:"to",label:o(`Until
至`),zone:e,hint:o(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(M,{name:"parallel",type:"number",min:1,placeholder:"1",label:o(`Concurrent runs
并发运行数`),hint:o(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),Wa=(e,n)=>({from:Eo(e,"from",n),to:Eo(e,"to",n),parallel:Z(e,"parallel")});function Va(e){let n=T(e),r=W(n),s=e.spec?.params??[],a=(i,m)=>{let c=Z(i,"times"),u={...Wa(i,r),again:c==="again",failed:c==="failed",dry_run:m};return I("POST",H(n,"/backfill",u),{params:ms(i,s)})},l=i=>a(i,!1).then(ir);return{verb:o(`Backfill
回填`),effect:ar,icon:"play",body:t(g,{children:[t("p",{children:o(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(qa,{zone:r}),t(ne,{name:"times",label:o(`Times to run
要运行的时间`),options:[["",o(`Times that have had no run
尚未运行的时间`)],["failed",o(`Times whose latest run failed
最近一次运行失败的时间`)],["again",o(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(cs,{params:s}),t(Wt,{dryRun:async i=>sr([await a(i,!0)])})]}),targets:e.schedules.length>0?[{name:X(n),requires:Pn(n),perform:l}]:[]}}var Ha=e=>({verb:o(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:o(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),effect:n=>o(`{n} time was removed from the queue.|{n} times were removed from the queue.
已从队列中移除 {n} 个时间。`,{n}),targets:[{name:X(e),requires:Pn(e),perform:async()=>(await I("DELETE",H(e,"/backfill"))).times}]});function ro(e,n,r){let s=e.namespace==="*",a=(l,i)=>{let m=lt(l,"namespace")??e.namespace,c={...e,...Wa(l,r),namespace:m,reason:Z(l,"reason"),dry_run:i};return I("POST",P("/v1/heal",c))};return{verb:o(`Run skipped times
补跑已跳过的计划`),effect:ar,icon:"play",body:t(g,{children:[t("p",{children:o(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),s&&t(M,{name:"namespace",label:o(`Namespace
命名空间`),defaultValue:vn("*"),hint:o(`* means all namespaces.
* 表示所有命名空间。`)}),t(qa,{zone:r}),t(ne,{name:"reason",label:o(`Reason
原因`),options:[["",o(`Any reason except calendar, shadow and restored
除日历排除、影子模式和从备份恢复外的所有原因`)],...rr.map(l=>[l,Rn(l)])]}),t(Wt,{dryRun:async l=>sr([await a(l,!0)])})]}),targets:[{name:n,requires:{to:"operate",namespace:s?void 0:e.namespace},perform:l=>a(l,!1).then(ir)}]}}function za({namespace:e,job:n,reason:r,scheduled_at:s,until:a},l){let i=it($(a??s)+1);return I("POST",P("/v1/heal",{namespace:e,job:n,reason:r,from:s,to:i,dry_run:l}))}function so(e){let n=e.filter(s=>!s.archived&&s.outcome==="skipped"&&(s.healed??0)<(s.count??1)),r=n.reduce((s,a)=>s+(a.count??1)-(a.healed??0),0);return{verb:o(`Run skipped times
补跑已跳过的计划`),effect:ar,icon:"play",body:t(g,{children:[t("p",{children:o(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),n.some(s=>s.reason==="restored")&&t("p",{children:t("strong",{children:o(`Times that a restore skipped may have run. Check that before you run them.
从备份恢复时跳过的时间可能已运行，请先确认再补跑。`)})}),n.length>oo?t("p",{children:o(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:r})}):t(Wt,{dryRun:async()=>sr(await Promise.all(n.map(s=>za(s,!0))))})]}),targets:n.map(s=>({name:`${X(T(s))} ${vt($(s.scheduled_at),W(T(s)))}`,requires:Pn(T(s)),perform:()=>za(s,!1).then(ir)}))}}function Ua({id:e,job:n}){let{namespace:r,name:s}=et(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,l=se(a,{namespace:r},{on:["run","audit"],every:5e3}),i=l.rows?.some(c=>c.queued)||l.data?.next_page_token,m=n&&t(g,{children:[t(D,{action:Va(n)}),n.schedules.length>0&&t(D,{action:ro({namespace:r,job:s},X(e),W(e))}),i&&t(D,{action:Ha(e)})]});return t(R,{title:o(`Runs for past times
为过去的时间运行`),actions:m,children:t(Pe,{label:o(`Backfills
回填`),list:l,columns:[{title:o(`Due
计划时间`),width:pe,cell:c=>t(C,{at:c.time,job:e})},{title:o(`State
状态`),width:124,cell:c=>t(_,{state:c.queued?"queued":c.result??"started"})},{title:o(`Run
运行`),width:134,cell:c=>t(ee,{id:c.run_id})},{title:o(`Trigger
触发方式`),width:100,show:"minor",cell:c=>A(c.trigger)},{title:o(`Details
详情`),cell:c=>t(O,{text:c.blocked??Se(c.by),job:e})}],keyOf:c=>c.time??"",empty:o(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var Za=ul(Qa(),1);var Yc=/[\x00-\x08\x0a-\x1f]/g,Ka=e=>e.replace(Yc,n=>String.fromCharCode(9216+n.charCodeAt(0))),em=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function pt({text:e}){return e.includes("\x1B[")?t(g,{children:Za.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:n,fg:r,decorations:s},a)=>t("span",{"data-colour":em(r),class:s.includes("bold")?"bold":void 0,children:Ka(n)},a))}):t(g,{children:Ka(e)})}var tm=e=>e.split(ys).map((n,r)=>r%2?t(ee,{id:n},r):n),nm=/(?<=: |：)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function Xa({text:e,job:n}){return t(g,{children:e.split(nm).map((r,s)=>s%2?t("code",{children:r},s):tm(jt(r,n)))})}function Vt({why:e,job:n}){return t("div",{class:"explanation",children:e.lines.map((r,s)=>{let{label:a="",cause:l}=e.untranslated?.find(m=>m.line===s)??{},i=l?`${a}：${Fn(l)}`:r;return t("p",{children:[e.output_lines?.includes(s)?t(pt,{text:i}):t(Xa,{text:i,job:n}),l&&!i.includes(l.text)&&t("small",{class:"muted",lang:"en",children:t(Xa,{text:l.text,job:n})})]},s)})})}var ao=(e,n)=>`${e}@${n??""}`;function om({fire:e}){let n=T(e),r={from:e.scheduled_at,to:it($(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=k(H(n,"/times",r));return t(z,{of:s,children:({times:a,count:l})=>t(g,{children:[t(J,{label:o(`Due times
计划时间`),columns:[{title:o(`Due times
计划时间`),cell:i=>t(C,{at:i,job:n})}],rows:a,keyOf:String,empty:o(`Nothing matches.
没有匹配项。`)}),l>a.length&&t("p",{class:"muted",children:o(`and {n} more
另有 {n} 项`,{n:l-a.length})})]})})}function rm({job:e,at:n}){let r={on:["fire","run"],job:e},s=k(H(e,"/why",{at:n,lang:me.value}),r),l=k(H(e,"/fires",{from:n,to:it($(n)+1),per_page:10}),r).data?.items.find(i=>$(i.scheduled_at)===$(n));return t(g,{children:[t(re,{rows:[[o(`Job
作业`),t(Ge,{id:e})],[o(`Due
计划时间`),t(C,{at:n,job:e})],[o(`Until
至`),l?.until&&t(C,{at:l.until,job:e})],[o(`Run
运行`),l?.run_id&&t(ee,{id:l.run_id})],[o(`Healed by
补跑`),l?.healed_by&&t(ee,{id:l.healed_by})]]}),t(z,{of:s,children:i=>t(Vt,{why:i,job:e})}),l?.until&&t(om,{fire:l}),t("div",{class:"actions",children:l&&t(D,{primary:!0,action:so([l])})})]})}function io(){let[e,n]=w("open").split("@");return!e||!n||!/^\d{4}-/.test(n)||!ft(n,0)?null:t(xn,{title:o(`A due time of {job}
{job} 的一次计划`,{job:X(e)}),wide:!0,onClose:()=>G(E({open:null})),children:t(rm,{job:e,at:n},w("open"))})}var Ya=26,sm=4,am=["25","50","200"],lo=e=>`${e.due??""} ${e.run_id??""}`,dr=(e,n,r)=>n.run_id&&n.cells?at(n.run_id,{task:r}):E({open:ao(e,n.due)}),nn=e=>$(e.for??e.due),Ht=e=>e.ended_at??e.state==="running"?bs(e,we()):0,cr=(e,n)=>qe(e.durations?.[n]??"")||0;function im(e){let n=e.flatMap(r=>r.state==="succeeded"?Ht(r):[]).sort((r,s)=>r-s);return n[n.length>>1]??0}function mr(e,n){let{state:r,reason:s,cause:a,count:l}=n;return[...[vt(nn(n),W(e)),A(r||"undecided"),s&&Rn(s),l>1&&`×${l}`],Ht(n)>0&&Q(Ht(n)),a&&ws(a,e)].filter(Boolean).join(" · ")}function lm(e,n,r){if(n.state==="skipped")return mr(e,n);let s=cr(n,r);return[vt(nn(n),W(e)),A(n.cells?.[r]??""),s>0&&Q(s)].filter(Boolean).join(" · ")}function ti({state:e,to:n,label:r,stop:s,share:a=0}){let{tone:l,icon:i}=Ee(e);return t("a",{class:`cell ${l}`,href:n,title:r,"aria-label":r,tabIndex:s?0:-1,"data-state":e,children:[t(ge,{name:i}),a>0&&t("span",{class:"took",style:{width:`${a*100}%`}})]})}function cm({id:e,columns:n,task:r,row:s}){let a=Math.max(1,...n.map(i=>cr(i,s))),l=i=>{let m=i.state==="skipped"?Fo(i.state,i.reason):i.cells?.[s],c=`${r}: ${lm(e,i,s)}`;return m&&t(ti,{state:m,to:dr(e,i,r),label:c,share:cr(i,s)/a})};return t("tr",{children:[t("th",{scope:"row",title:r,children:r}),n.map(i=>t("td",{children:l(i)},lo(i)))]})}function mm({id:e,grid:{tasks:n,columns:r}}){let s=r.toReversed(),a=te(null);ke(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:l,last:i}=On(a,n.length,Ya),m=Math.max(1,...s.map(Ht)),c=W(e),u=b=>b>0&&t("tr",{"aria-hidden":!0,style:{height:`${b*Ya}px`}}),d=s.map(nn),p=(Math.max(...d)-Math.min(...d))/s.length,[h,f]=p>5*36e5?[5,10]:p>15e3?[11,16]:[11,19];return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":o(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:m>1?Q(m):o(`Duration
耗时`)}),s.map(b=>t("td",{title:mr(e,b),children:t("span",{class:Ee(b.state).tone,style:{height:`${Ht(b)/m*100}%`}})},lo(b)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:o(`Due
计划时间`)}),s.map((b,y)=>t("td",{children:y%sm===0&&t("span",{children:ve(nn(b),c).slice(h,f)})},y))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:o(`Outcome
结果`)}),s.map((b,y)=>t("th",{scope:"col",children:t(ti,{state:Fo(b.state,b.reason),to:dr(e,b),label:mr(e,b),stop:y===s.length-1})},lo(b)))]})]}),t("tbody",{children:[u(l),n.slice(l,i).map((b,y)=>t(cm,{id:e,columns:s,task:b,row:l+y},b)),u(n.length-i)]})]})})}var ei={factor:1.5,by:1e3};function dm(e,n){let r=s=>{let a=Ht(s);return a?t("span",{class:"spaced",children:[t(Ot,{run:s}),n>0&&a>n*ei.factor&&a>n+ei.by&&t("small",{class:"warn-text",children:o(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/n*10)/10})})]}):t(ue,{})};return[{title:o(`Due
计划时间`),width:pe,cell:s=>t("a",{href:dr(e,s),children:t(C,{at:nn(s),job:e})})},{title:o(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(An,{state:s.state,reason:s.reason}),s.count>1&&`×${N(s.count)}`]})},{title:o(`Duration
耗时`),width:170,cell:r},{title:o(`Cause
原因`),cell:s=>t(mt,{of:s.state==="failed"||s.state==="cancelled"?{failure:s.cause}:s,job:e})}]}function ni({id:e}){let n=Math.min(xe("runs")||50,1e3),r={on:["run","fire","job"],job:e},s=k(H(e,"/grid",{runs:n}),r),a=k(H(e,"/why",{lang:me.value}),{...r,every:5e3}).data,l=im(s.data?.columns??[]),i=t(g,{children:[l>0&&t("span",{class:"muted",children:o(`Usually takes {duration}
通常耗时 {duration}`,{duration:Q(l)})}),t(_e,{label:o(`Due times
计划时间`),value:String(n),options:am.map(m=>[m,m]),onChange:m=>G(E({runs:m}))})]});return t(g,{children:[t(ce,{of:s.data}),t(R,{title:o(`Recent due times
最近的计划时间`),actions:i,children:t(z,{of:s,children:m=>m.columns.length===0?t(B,{children:m.incomplete?o(`No runs of this job are stored.
没有保存该作业的任何运行。`):o(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(mm,{id:e,grid:m})})}),!!s.data?.columns.length&&t(J,{label:o(`Due times
计划时间`),columns:dm(e,l),rows:s.data.columns,keyOf:lo,empty:""}),a&&t(R,{title:o(`Current status
当前情况`),children:t(Vt,{why:a,job:e})}),t(io,{})]})}var on={width:176,height:44},co={x:56,y:14},mo=16,um=2e4;function ur(e){let n=new Map(e.map(({name:r},s)=>[r,s]));return e.map(({depends_on:r=[]})=>[...new Set(r)].flatMap(s=>n.get(s)??[]))}function pr(e){let n=e.map(()=>0),r=e.map(l=>l.length),s=e.map(()=>[]);e.forEach((l,i)=>l.forEach(m=>s[m]?.push(i)));let a=r.flatMap((l,i)=>l===0?[i]:[]);for(let l of a)for(let i of s[l]??[])n[i]=Math.max(n[i]??0,(n[l]??0)+1),(r[i]=(r[i]??0)-1)===0&&a.push(i);return n}function pm(e){for(let r of e)r.y=r.sources.reduce((s,a)=>s+a.y,0)/(r.sources.length||1);e.sort((r,s)=>r.y-s.y);let n=[];e.forEach((r,s)=>{let a={first:s,count:1,top:r.y-r.height/2,height:r.height};for(let l;(l=n.at(-1))&&l.top+l.height>a.top;n.pop()){let i=l.count+a.count,m=(l.top*l.count+(a.top-l.height)*a.count)/i;a={first:l.first,count:i,top:m,height:l.height+a.height}}n.push(a)});for(let r of n){let s=r.top;for(let a of e.slice(r.first,r.first+r.count))a.y=s+a.height/2,s+=a.height}}function fr(e,n=[]){let r=ur(e),s=pr(r),a=[],l=[];s.forEach((b,y)=>l[b]=Math.max(l[b]??on.width,n[y]??0));let i=[mo];for(let b of l)i.push((i.at(-1)??0)+b+co.x);let m=(b,y,S)=>{let j={x:i[b]??0,y:0,width:l[b]??0,height:y,sources:S};return(a[b]??=[]).push(j),j},c=s.map(b=>m(b,on.height+co.y,[])),u=0,d=r.flatMap((b,y)=>b.map(S=>{let[j=0,q=0]=[s[S],s[y]],ae=[],Re=c.slice(S,S+1);if(u+q-j<=um)for(let ie=j+1;ie<q;ie++,u++)ae.push(...Re=[m(ie,co.y,Re)]);return c[y]?.sources.push(...Re),{from:S,to:y,through:ae}}));a.forEach(pm);let p=a.flat(),h=p.reduce((b,y)=>Math.min(b,y.y-y.height/2),0)-mo;for(let b of p)b.y-=h;let f=p.reduce((b,y)=>Math.max(b,y.y+y.height/2),0)+mo;return{places:c,edges:d,width:(i.at(-1)??0)-co.x+mo,height:f}}var ri=300,oi=100,hr=e=>e.replace(/\d+/g,"*");function si(e){let n=ur(e),r=pr(n),s=Math.ceil((r.reduce((m,c)=>Math.max(m,c),0)+1)/oi),a=e.map(({name:m},c)=>`${r[c]??0} ${hr(m)}`),l=new Set(a).size<=oi?a:r.map(m=>String(Math.floor(m/s))),i=new Map;return l.forEach((m,c)=>{let u=i.get(m)??{members:[],stems:new Set,before:new Set};i.set(m,u),u.members.push(c),u.stems.add(hr(e[c]?.name??""));for(let d of n[c]??[])l[d]!==m&&u.before.add(l[d]??"")}),[...i].map(([m,{members:c,stems:u,before:d}])=>{let p=e[c[0]??0]?.name??"",h=c.length===1?p:u.size===1?hr(p):`${p}, …`;return{name:m,label:h,members:c,depends_on:[...d]}})}var br=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function fm(e){let n=br.find(r=>e.some(s=>s.state===r));return n?{state:n,detail:`${N(e.filter(r=>r.state===n).length)} / ${N(e.length)}`}:{detail:o(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var hm=48;function gm(e){let n=document.createElement("canvas").getContext("2d");if(!n)return[];let{fontSize:r,fontFamily:s}=getComputedStyle(document.body);return n.font=`600 ${r} ${s}`,e.map(a=>Math.ceil(n.measureText(a).width)+hm)}function bm(e,n,r){let{x:s,y:a}={x:e.x+e.width,y:e.y},l=`M${s} ${a}`;for(let i of[...n,r]){let m=(s+i.x)/2;l+=`C${m} ${a} ${m} ${i.y} ${i.x} ${i.y}`,[s,a]=[i.x+i.width,i.y],l+=i===r?"m-6 -4l6 4l-6 4":`H${s}`}return l}var Ut=400,gr=600;function ym({layout:e,boxAt:n}){let r=te(null),s=Cs(r),[a,l]=x(0),[i,m]=x(0);ke(()=>{let f=r.current;f?.scrollTo(0,(e.places[0]?.y??0)-f.clientHeight/2)},[e]);let c={x:a-Ut,y:i-Ut,width:s.width+3*Ut,height:s.height+3*Ut},u=(f,b)=>b.x+b.width>=c.x&&f.x<=c.x+c.width&&Math.max(f.y,b.y)>=c.y&&Math.min(f.y,b.y)<=c.y+c.height,[d,p]=[[],[]];for(let{from:f,to:b,through:y}of e.edges){let[S,j]=[e.places[f],e.places[b]];if(!S||!j||!u(S,j))continue;let q=u(S,S)&&u(j,j)?d:p;q.length<gr&&(q===d||q.length<gr/10||e.edges.length<gr)&&q.push(bm(S,y,j))}let h=({currentTarget:f})=>{l(f.scrollLeft-f.scrollLeft%Ut),m(f.scrollTop-f.scrollTop%Ut)};return t("div",{class:"graph",ref:r,tabIndex:0,role:"group","aria-label":o(`Graph
依赖图`),onScroll:h,children:t("div",{style:{width:`${e.width}px`,height:`${e.height}px`},children:[t("svg",{"aria-hidden":!0,width:c.width,height:c.height,viewBox:`${c.x} ${c.y} ${c.width} ${c.height}`,style:{left:`${c.x}px`,top:`${c.y}px`},children:t("path",{d:[...d,...p].join("")})}),e.places.map((f,b)=>{if(!u(f,f))return null;let{name:y,state:S,detail:j,note:q,to:ae,group:Re}=n(b),{tone:ie,icon:Ie}=Ee(S??""),Xe={left:`${f.x}px`,top:`${f.y-on.height/2}px`,width:`${f.width}px`,height:`${on.height}px`};return t("a",{href:ae,class:`vertex ${ie} ${Re?"group":""}`,style:Xe,title:q?`${y}: ${q}`:y,"data-state":S,children:[t(ge,{name:Ie}),t("strong",{children:y}),t("small",{children:[S&&A(S),j].filter(Boolean).join(" · ")})]},b)})]})})}function ai({tasks:e,linkOf:n}){return t(J,{label:o(`Tasks
任务`),tall:!0,columns:[{title:o(`Task
任务`),cell:r=>t("a",{href:n(r),children:r.name})},{title:o(`State
状态`),width:160,cell:({state:r})=>r&&t(_,{state:r})},{title:o(`Depends on
依赖`),cell:({depends_on:r=[]})=>r.slice(0,20).join(", ")+(r.length>20?", …":"")}],rows:e,keyOf:({name:r})=>r,empty:""})}function uo({tasks:e,shape:n,linkOf:r}){let s=e.length>ri,a=w("graph")==="table"?"table":s&&w("graph")!=="all"?"groups":"all",{groups:l,layout:i}=st(()=>{let p=a==="groups"?si(e):void 0;return a==="table"?{groups:p,layout:fr([])}:{groups:p,layout:fr(p??e,gm(p?.map(({label:h})=>h)??e.map(({name:h})=>h)))}},[n,a]),m=p=>p.members.flatMap(h=>e[h]??[]),c=p=>{let h=l?.[p];if(h&&h.members.length>1)return{name:h.label,...fm(m(h)),to:E({group:h.name}),group:!0};let f=e[h?.members[0]??p]??{name:""};return{...f,to:r(f),group:!1}},u=l?.find(({name:p})=>p===w("group")),d=[...s?[["groups",o(`Groups
分组`)]]:[],["all",o(`All tasks
全部任务`)],["table",o(`Table
表格`)]];return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t("span",{class:"muted",children:o(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}),t(_e,{label:o(`Graph
依赖图`),value:a,options:d,onChange:p=>G(E({graph:p,group:null}))})]}),a==="table"?t(ai,{tasks:e,linkOf:r}):t(ym,{layout:i,boxAt:c}),u&&t(ai,{tasks:m(u).sort((p,h)=>br.indexOf(p.state??"")-br.indexOf(h.state??"")),linkOf:r},u.name)]})}function wm({items:e,state:n,running:r,wait_driver:s}){let a=e?e.find(l=>l.wait)?.wait?.kind:n==="running"?s:void 0;if(!(r>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function yr(e){let{name:n,depends_on:r,state:s,reason:a,shards:l,done:i,started_at:m,ended_at:c}=e,u=wm(e),d=e.items?.find(h=>h.wait)?.waiting_cause;if(u)return{name:n,depends_on:r,state:"waiting",detail:A(u),note:d&&Fn(d)};if(s==="skipped")return{name:n,depends_on:r,state:s,detail:a,note:a};if(e.marked_done)return{name:n,depends_on:r,state:s,detail:o(`Marked as done
标记为完成`)};let p=m&&c?Q($(c)-$(m)):void 0;return{name:n,depends_on:r,state:s,detail:l>1?`${N(i)} / ${N(l)}`:p}}function ii({id:e,job:n}){let{namespace:r,name:s}=et(e),a=P("/v1/runs",{namespace:r,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),l=k(n?a:null,{on:["run"],job:e}).data?.items??[],i=w("run")||l[0]?.id,m=k(i?Le(i,"",{brief:!0}):null,b=>({on:["run"],run:i,every:b?.state==="running"?700:void 0})),c=m.data,u=c?.tasks?.map(yr),d=new Map(u?.map(b=>[b.name,b])),p=w("run")&&c?c.version:n?.version,h=p===c?.version?u:n?.spec?.tasks.map(({name:b,depends_on:y,driver:S})=>({...d.get(b)??{name:b,detail:S},depends_on:y}));if(!h)return t(B,{children:o(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let f=l.length>0&&t(g,{children:[c&&c.version!==n?.version&&t("span",{class:"muted",children:o(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(c.version)})}),t(ee,{id:c?.id}),t("select",{"aria-label":o(`Run
运行`),value:w("run"),onChange:b=>G(E({run:b.currentTarget.value})),children:[t("option",{value:"",children:o(`Latest run
最近一次运行`)}),l.map(b=>t("option",{value:b.id,children:[vt($(En(b)),W(e))," · ",A(b.state)]},b.id))]})]});return t(R,{title:o(`Tasks
任务`),actions:f,children:[t(be,{of:m}),t(uo,{tasks:h,shape:`${p??0} ${h.length}`,linkOf:b=>c&&d.has(b.name)?at(c.id,{task:b.name}):Ae(e,"source")})]})}function vm({id:e,block:n}){let r={expr:n.cron,tz:n.timezone},[s,a]=e.split("/"),l=P("/v1/cron",{...r,namespace:s,job:a,n:1,lang:me.value}),i=k(n.cron?l:null).data?.words,m=d=>d&&t(C,{at:d,job:e}),c=n.blackout?.map(({cron:d,duration:p,from:h,to:f},b)=>t("div",{children:d?o(`{cron} for {duration}
{cron}，持续{duration}`,{cron:d,duration:nt(p)}):[m(h)," – ",m(f)]},b)),u=n.cron&&t(g,{children:[i," ",t("a",{class:"mono",href:P("/ui/cron",r),children:n.cron})]});return t(re,{rows:[[o(`Cron
Cron`),u],[o(`Every
间隔`),nt(n.every)],[o(`First time
首次时间`),n.from],[o(`Only on
仅限日期`),n.only_on&&[n.only_on,n.otherwise&&`otherwise = ${n.otherwise}`].filter(Boolean).join(", ")],[o(`Specific times
单次时间`),n.at?.length],[o(`Time zone
时区`),n.timezone??"UTC"],[o(`Parameters
参数`),n.params&&t(We,{of:n.params})],[o(`Jitter
随机延迟`),nt(n.jitter)],[o(`Overlap
重叠策略`),n.overlap&&A(n.overlap)],[o(`Start deadline
启动期限`),nt(n.start_deadline)],[o(`From
从`),m(n.not_before)],[o(`Until
至`),m(n.not_after)],[o(`Blackouts
禁止时段`),c]]})}function km({id:e,shift:n}){let{kind:r,from:s,to:a,affected:l,times:i,timezone:m}=n,c={from:s,to:a,zone:Lo(m),date:yt(ve(Date.parse(n.at),m).slice(0,10),{month:"long",day:"numeric"})},u=r==="gap"?i.length>0?o(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):o(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):o(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`);return t("li",{"data-shift":r,children:[t(_,{state:l?"late":"none",children:A(r)}),t("div",{children:[r==="gap"?o(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,c):o(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,c)," ",l?u:o(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:i.map(d=>t(C,{at:d,job:e},d))})]})]})}function ci(e){let n=a=>e.reduce((l,i)=>l+(i[a]??0),0),[r,s]=[n("excluded"),n("blackout")-n("excluded")];return[o(`due {n} time|due {n} times
计划 {n} 次`,{n:n("count")}),s>0?o(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",r>0?o(`{n} excluded by the calendar
{n} 次被日历排除`,{n:r}):""].filter(Boolean)}var mi=e=>[yt(e.date,{dateStyle:"full"}),...ci([e])].join(" · "),li={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function xm({calendar:{days:e,changes:n},chosen:r,today:s}){let a=Math.max(...e.map(u=>u.count)),l=Array.from({length:12},(u,d)=>e.filter(({date:p})=>Number(p.slice(5,7))===d+1)),i=Array.from({length:7},(u,d)=>yt(`2024-01-0${d+1}`,{weekday:"narrow"})),m=u=>{let d=r&&u.key in li?e[e.indexOf(r)+(li[u.key]??0)]:void 0;d&&(u.preventDefault(),Je({day:d.date}),u.currentTarget.querySelector(`[value="${d.date}"]`)?.focus())},c=(u,d)=>{let p=n.find(({date:b})=>b===u.date),h=[u.count-u.blackout>a/2?"due most":u.count>u.blackout&&"due",u.blackout>0&&"hatched",p&&"shift"],f=mi(u)+(p?` · ${A(p.kind)}`:"");return t("button",{value:u.date,class:h.filter(Boolean).join(" "),style:d===0?{gridColumnStart:new Date(u.date).getUTCDay()||7}:void 0,title:f,"aria-label":f,"aria-pressed":u===r,"aria-current":u.date===s?"date":void 0,tabIndex:u===r?0:-1,onClick:()=>Je({day:u.date}),children:d+1},u.date)};return t("div",{class:"year",onKeyDown:m,children:l.map((u,d)=>t("div",{class:"month",children:[t("h3",{children:u[0]&&yt(u[0].date,{month:"long"})}),i.map((p,h)=>t("small",{"aria-hidden":!0,children:p},h)),u.map(c)]},d))})}function Tm({id:e,day:n}){let r=n.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:mi(n)}),t("span",{class:"spaced",children:[r.map(({time:s,blackout:a,excluded:l})=>t("span",{class:a?"tag hatched":"tag",children:[t(C,{at:s,job:e})," ",a&&A(l?"calendar":"blackout")]},s)),n.count>r.length&&o(`and {n} more
另有 {n} 项`,{n:n.count-r.length})]})]})}function Cm({id:e}){let n=ve(yn.value,W(e)).slice(0,10),r=xe("year")||Number(n.slice(0,4)),s=os.value==="job"?null:W(),a=k(H(e,"/calendar",{year:r,tz:s}),{on:["job"],job:e,every:36e5}),l=(u,d)=>t("a",{class:"button icon-button",href:E({year:r+u,day:null}),"aria-label":d,title:d,children:t(ge,{name:u<0?"left":"right"})}),i=a.data?.days??[],m=i.find(({date:u})=>u===w("day"))??i.find(({date:u})=>u===n)??i[0],c=t(g,{children:[t("span",{class:"muted",children:[ci(i).join(" · ")," · ",o(`dates in {zone}
按 {zone} 日期`,{zone:Lo(a.data?.timezone??"")})]}),l(-1,o(`Previous year
上一年`)),l(1,o(`Next year
下一年`))]});return t(R,{title:r,actions:c,children:t(z,{of:a,children:u=>t(g,{children:[m&&t(Tm,{id:e,day:m}),t(xm,{calendar:u,chosen:m,today:n}),t("ul",{class:"legend card-foot","aria-label":o(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",A("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",i.some(d=>d.excluded)?o(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):A("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",o(`clock change
时钟调整`)]}),t("li",{children:o(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:u.changes.map(d=>t(km,{id:e,shift:d},`${d.at} ${d.timezone}`))}),u.notes?.map(d=>t(v,{tone:"info",children:d},d))]})})})}function di({id:e,job:n}){let r=n?.spec?.schedules??[];return n?r.length===0?t(B,{children:o(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(g,{children:[r.map((s,a)=>t("div",{class:"card padded",children:t(vm,{id:e,block:s})},a)),t(Cm,{id:e})]}):t(B,{children:o(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}function ui({id:e}){let n=w("form")==="json"?"json":"hcl",r=k(H(e,"/source",{version:xe("version")||null,form:n}),{on:["job"],job:e}),s=r.data,a=[["hcl",o(`Original source
应用时的原文`)],["json",o(`Effective settings
实际生效`)]];return t(R,{title:s?[o(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):o(`Source
源码`),actions:t(_e,{label:o(`Source
源码`),value:n,options:a,onChange:l=>G(E({form:l}))}),class:"source",children:t(z,{of:r,children:({text:l,verified:i})=>t(g,{children:[!i&&t(v,{tone:"info",children:o(`This source uses variables, so it cannot be compared with the job's effective settings.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(qn,{label:o(`Source
源码`),text:l})]})})})}var ye=(e="")=>qe(e)||0,rt=({of:e})=>e?t(g,{children:Q(ye(e))}):t(ue,{});function rn({of:e}){if(!e?.before)return t(ue,{});let n=Math.round((ye(e.usual)/ye(e.before)-1)*100),r=`${n<0?"−":"+"}${Math.abs(n)}%`;return e.slowdown?t(_,{state:"slow",children:[o(`{duration} slower
变慢 {duration}`,{duration:Q(ye(e.slowdown))})," ",t("span",{class:"trend-share",children:["(",r,")"]})]}):t("span",{class:"muted",children:r})}function po(){return t("small",{class:"muted",children:o(`The last successes of the period are compared with the first. A task is slower if it consistently takes 25% and one second more.
比较该时段内最后几次与最初几次成功的耗时。耗时持续增加至少 25% 且至少一秒的任务视为变慢。`)})}var sn=["succeeded","failed","cancelled"],St=({from:e,to:n},r)=>(r-$(e))/($(n)-$(e))*100;function wr(e,n){let[r,s,a]=[$(n.from),$(n.to),Nt(e.timezone)];return s-r<=es?`${wt(r,a)} ${ve(r,a).slice(11,16)}`:s-r<2*ts?wt(r,a):`${wt(r,a)} – ${wt(s-1,a)}`}function fo({job:e},{from:n,to:r}){return P("/ui/runs",{job:e.name,ns:e.namespace,from:n,to:r,state:sn.join(",")})}var vr=(e,n)=>e.days.find(({from:r})=>r===n.from)?.runs??0;function kr(e,n){let{median:r,longest:s}=n;return[wr(e,n),o(`{n} run|{n} runs
{n} 次运行`,{n:vr(e,n)}),...sn.map(a=>n[a]>0&&`${N(n[a])} ${A(a)}`),r&&o(`median {duration}
中位数 {duration}`,{duration:Q(ye(r))}),s&&o(`longest {duration}
最长 {duration}`,{duration:Q(ye(s))})].filter(Boolean).join(" · ")}function pi(e){let n=r=>Math.max(0,...e.map(s=>ye(s[r])));return Math.min(n("longest"),2*n("median")||1/0)||1}function Sm(e,{from:n,to:r}){let s=St(e,$(n));return{left:`${s}%`,width:`${St(e,$(r))-s}%`}}var fi=(e,n)=>`${Math.min(ye(e)/n,1)*100}%`;function _m({period:e,ceiling:n}){return t(g,{children:[t("span",{class:"trend-durations",children:[e.longest&&t("span",{class:"trend-longest",style:{height:fi(e.longest,n)}}),e.median&&t("span",{class:"trend-median",style:{height:fi(e.median,n)}})]}),t("span",{class:"trend-results",children:sn.map(r=>e[r]>0&&t("span",{class:Ee(r).tone,style:{flexGrow:e[r]}},r))})]})}function Pm({trend:e}){let n=Nt(e.timezone),r=As($(e.from),$(e.to),n,innerWidth<760?3:9);return t("div",{class:"trend-times","aria-hidden":!0,children:r.filter(({time:s})=>St(e,s)<90).map(({time:s,unit:a})=>t("span",{style:{left:`${St(e,s)}%`},children:a==="minute"?ve(s,n).slice(11,16):wt(s,n)},s))})}function Rm(){return t("ul",{class:"legend","aria-label":o(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch trend-median"})," ",o(`Median of successes
成功耗时中位数`)]}),t("li",{children:[t("span",{class:"swatch trend-longest"})," ",o(`Longest
最长耗时`)]}),sn.map(e=>t("li",{children:[t("span",{class:`swatch trend-result ${Ee(e).tone}`})," ",A(e)]},e))]})}function xr({trend:e,periods:n,label:r}){let[s,a]=x(),l=n.find(({from:c})=>c===s)??n.at(-1),i=pi(n),m=c=>{let u=[...c.currentTarget.querySelectorAll("a")],d=u.findIndex(f=>f===c.target),h={ArrowLeft:d-1,ArrowRight:d+1,Home:0,End:u.length-1}[c.key];h===void 0||c.altKey||(c.preventDefault(),u[h]?.focus())};return t("div",{class:"trend-chart",children:[t("div",{class:"trend-scale","aria-hidden":!0,children:[t("span",{children:Q(i)}),t("span",{children:Q(i/2)}),t("span",{children:"0"})]}),t("div",{class:"trend-plot",role:"group","aria-label":r,onKeyDown:m,children:n.map(c=>t("a",{href:fo(e,c),style:Sm(e,c),"aria-label":kr(e,c),tabIndex:c===l?0:-1,onFocus:()=>a(c.from),onPointerEnter:()=>a(c.from),children:t(_m,{period:c,ceiling:i})},c.from))}),t(Pm,{trend:e}),t("div",{class:"trend-foot",children:[t("span",{class:"trend-readout",children:l&&kr(e,l)}),t(Rm,{})]})]})}function hi({trend:e,periods:n}){let r=Math.max(1,...n.map(({median:a})=>ye(a))),s=(a,l,i)=>{let m=St(e,$(a.from));return`M${m} ${l}v${-i}h${(St(e,$(a.to))-m)*.8}v${i}z`};return t("svg",{class:"trend-small",viewBox:"0 0 100 24",preserveAspectRatio:"none","aria-hidden":"true",children:[t("path",{d:n.map(a=>s(a,20,ye(a.median)/r*20)).join("")}),t("path",{class:"bad",d:n.map(a=>a.failed>0?s(a,24,3):"").join("")})]})}function gi({trend:e,periods:n,label:r}){let s=[{title:o(`Period
时间范围`),width:220,cell:a=>wr(e,a)},{title:o(`Runs
运行`),cell:a=>t("a",{href:fo(e,a),children:N(vr(e,a))})},{title:o(`Median of successes
成功耗时中位数`),cell:({median:a})=>t(rt,{of:a})},{title:o(`Longest
最长耗时`),show:"minor",cell:({longest:a})=>t(rt,{of:a})},{title:o(`Successes
成功次数`),show:"minor",cell:({succeeded:a})=>N(a)},{title:o(`Failures
失败`),cell:({failed:a})=>N(a)},{title:o(`Cancellations
取消次数`),show:"minor",cell:({cancelled:a})=>N(a)}];return t(J,{label:r,columns:s,rows:n.toReversed(),keyOf:({from:a})=>a??"",empty:""})}V(["1 year","1 年"],["24 hours","24 小时"],["30 days","30 天"],["7 days","7 天"],["90 days","90 天"]);var bi={name:"30d",title:"30 days",step:"day"},yi=[{name:"1d",title:"24 hours",step:"hour"},{name:"7d",title:"7 days",step:"day"},bi,{name:"90d",title:"90 days",step:"day"},{name:"365d",title:"1 year",step:"week"}],wi=()=>yi.find(({name:e})=>e===w("range"))??bi;function ho(e){let{name:n,step:r}=wi();return{from:`-${n}`,step:r,tz:e}}function go(){return t(_e,{label:o(`Period
时间范围`),value:wi().name,options:yi.map(({name:e,title:n})=>[e,o(n)]),onChange:e=>G(E({range:e,row:null}))})}function vi(e,n,r){let s=H(e,"/trend",{...ho(W(e)),task:r});return k(n?s:null,{on:["run"],job:e,every:5*Tn})}function Am({id:e,trend:n}){let r=w("task"),s=!!r&&!!n.more_tasks&&!n.tasks.some(({name:d})=>d===r),a=vi(e,s,r).data,l=s&&a||n,i=r?l.tasks.find(({name:d})=>d===r):l,m=r?o(`Task {task}
任务 {task}`,{task:r}):o(`Whole job
整个作业`),c=w("view")==="table"?gi:xr,u=t(g,{children:[r&&t("a",{href:E({task:null}),children:o(`Show the whole job
显示整个作业`)}),i?.change&&t("span",{class:"muted",children:o(`Usually takes {duration}
通常耗时 {duration}`,{duration:Q(ye(i.change.usual))})}),i?.change?.slowdown&&t(rn,{of:i.change}),t(_e,{label:o(`Show as
显示方式`),value:c===xr?"":"table",options:[["",o(`Chart
图表`)],["table",o(`Table
表格`)]],onChange:d=>G(E({view:d}))})]});return t(R,{title:m,actions:u,class:"trend",children:i?.days.length?t(c,{trend:l,periods:i.days,label:o(`Durations and results
耗时与结果`)}):t(B,{children:r?o(`This task has not run in this period.
该任务在此时段内没有运行。`):o(`No run has ended in this period.
此时段内没有已结束的运行。`)})})}function Lm({trend:e}){let n=(a,l,i)=>ye(i.change?.[a])-ye(l.change?.[a]),r=e.tasks.toSorted((a,l)=>n("slowdown",a,l)||n("usual",a,l)),s=[{title:o(`Task
任务`),cell:({name:a})=>t("a",{href:E({task:a}),title:a,children:a})},{title:o(`Difference
变化`),width:230,sorted:"descending",cell:({change:a})=>t(rn,{of:a})},{title:o(`Trend
趋势`),share:22,cell:({days:a})=>t(hi,{trend:e,periods:a})},{title:o(`At first
最初耗时`),width:100,show:"minor",cell:({change:a})=>t(rt,{of:a?.before})},{title:o(`Usually
通常耗时`),width:100,cell:({change:a})=>t(rt,{of:a?.usual})},{title:o(`Failures
失败`),width:90,show:"minor",cell:({days:a})=>N(a.reduce((l,{failed:i})=>l+i,0))}];return t(R,{title:o(`Tasks
任务`),actions:t(po,{}),class:"trend-tasks",children:[t(J,{label:o(`Tasks
任务`),columns:s,rows:r,keyOf:({name:a})=>a,isCurrent:({name:a})=>a===w("task"),empty:""}),e.more_tasks&&t(v,{tone:"info",children:o(`Only {n} of the tasks are listed. Slower tasks are listed first.
仅列出 {n} 个任务，变慢的任务排在最前。`,{n:r.length})})]})}function ki({id:e}){let n=vi(e,!0);return t(g,{children:[t("div",{class:"filters",children:t(go,{})}),t(ce,{of:n.data}),t(z,{of:n,children:r=>t(g,{children:[t(Am,{id:e,trend:r}),r.tasks.length>0&&t(Lm,{trend:r})]})})]})}function xi(e){let n=[],[r,s]=[0,0],a=-1;for(let l of e.split(`
`)){let i=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(l),m=l.slice(1).replace(/\r$/,"");if(i)a>=0&&n.push({changed:!1}),[r,s,a]=[Number(i[1]),Number(i[2]),n.length];else{if(a<0)continue;l.startsWith("-")?n.push({left:{line:r++,text:m},changed:!0}):l.startsWith("+")?(n[a++]??={changed:!0}).right={line:s++,text:m}:l.startsWith(" ")&&(a=n.push({left:{line:r++,text:m},right:{line:s++,text:m},changed:!1}))}}return n}var Tr=2e3;function Ti({side:e,change:n}){return t(g,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?n:"absent",children:e?.text})]})}function Nm({diff:e}){let n=xi(e.unified);if(n.length+e.changes.length===0)return t(B,{children:o(`These versions are identical.
两个版本相同。`)});let r=({version:s})=>t(g,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:o(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(g,{children:[t("table",{class:"diff","aria-label":o(`Source
源码`),children:[t("thead",{children:t("tr",{children:[r(e.from),r(e.to)]})}),t("tbody",{children:n.slice(0,Tr).map(({left:s,right:a,changed:l},i)=>t("tr",{children:[t(Ti,{side:s,change:l?"removed":""}),t(Ti,{side:a,change:l?"added":""})]},i))})]}),n.length>Tr&&t(B,{children:o(`and {n} more
另有 {n} 项`,{n:n.length-Tr})}),!e.verified&&t(v,{tone:"info",children:o(`The source of a version uses variables, so it cannot be compared with the job's effective settings. The attributes below are the effective settings.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(_n,{changes:e.changes})]})}function $m({id:e,version:n,current:r}){let s=H(e,"/diff",{from:r,to:n}),a=k(s);return a.data&&a.of===s?t(D,{action:us(e,n,a.data.changes)}):null}function Em({id:e,versions:n,deleted:r}){let[s=0]=n,a=xe("to")||s,l=xe("from")||(n.find(u=>u<a)??a),i=k(H(e,"/diff",{from:l,to:a})),m=(u,d,p)=>t("select",{name:u,"aria-label":d,value:p,onChange:h=>G(E({from:l,to:a,[u]:h.currentTarget.value})),children:n.map(h=>t("option",{value:h,children:o(`Version {version}
版本 {version}`,{version:String(h)})},h))}),c=t(g,{children:[m("from",o(`From
从`),l),"→",m("to",o(`To
到`),a),[...new Set([l,a])].filter(u=>r||u!==s).map(u=>t($m,{id:e,version:u,current:s},u))]});return t(R,{title:o(`Changes
变更`),actions:c,children:n.length===1?t(B,{children:o(`This job has only one version.
目前只有一个版本。`)}):t(z,{of:i,children:u=>t(Nm,{diff:u})})})}function Fm({summary:e,rollback_of:n}){return[n&&o(`rollback to version {version}
回滚到版本 {version}`,{version:String(n)}),e].filter(Boolean).join(": ")}var Om=e=>[{title:o(`Version
版本`),width:160,cell:({version:n,deleted_at:r,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:E({to:n,from:null}),children:o(`Version {version}
版本 {version}`,{version:String(n)})}),r&&t("span",{title:Se(s),children:t(_,{state:"deleted"})})]})},{title:o(`Applied
应用时间`),width:pe,cell:n=>t(C,{at:n.created_at,job:e})},{title:o(`By
操作者`),cell:({by:n})=>n&&t(zo,{of:n})},{title:o(`What changed
变更内容`),cell:n=>t(O,{text:Fm(n),job:e})},{title:o(`File
文件`),show:"minor",width:170,cell:({version:n,file:r})=>t("a",{href:Ae(e,"source",{version:n}),title:r,children:r??o(`Source
源码`)})},{title:o(`Commit
提交`),show:"minor",width:160,cell:({commit:n})=>n&&t(O,{text:Bo(n)})}];function Ci({id:e,job:n}){let r=k(H(e,"/versions"),{on:["job"],job:e});return t(z,{of:r,children:({items:s})=>t(g,{children:[t(ce,{of:r.data}),t(J,{label:o(`Versions
版本`),columns:Om(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(xe("to")||s[0]?.version),empty:""}),t(Em,{id:e,versions:s.map(({version:a})=>a),deleted:!n})]})})}V(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Schedule","计划"],["Source","源码"],["Trends","趋势"],["Versions","版本"]);var Si=[{name:"history",title:"History",View:ni},{name:"trends",title:"Trends",View:ki},{name:"graph",title:"Graph",View:ii},{name:"schedule",title:"Schedule",View:di},{name:"backfills",title:"Backfills",View:Ua},{name:"versions",title:"Versions",View:Ci},{name:"source",title:"Source",View:ui}];function jm({id:e,job:n}){let r=i=>i&&t("span",{class:"spaced",children:i.map(m=>t(Nn,{id:`${n.namespace}/${m}`},m))}),s=!n.paused&&!n.shadow&&n.next&&t(g,{children:[t(C,{at:n.next,job:e})," · ",t(Ft,{at:n.next,job:e})]}),a=n.spec?.tasks.flatMap(({name:i,shards:m})=>typeof m?.max_failures=="number"?`${i}: ${m.max_failures}`:[]),l=n.paused&&t(g,{children:[t(C,{at:n.paused_at,job:e})," ",Se(n.pause?.by)]});return t(re,{rows:[[o(`Schedule
计划`),(n.schedules.length>0||!(n.after??n.triggers))&&t(xs,{job:{...n,after:[],triggers:[]}})],[o(`Triggers
触发器`),n.triggers?.map(ks).join(" · ")],[o(`Overlap applies per
重叠策略的分组参数`),n.spec?.overlap_by?.join(", ")],[o(`Limit of failed shards
失败分片上限`),a?.slice(0,10).join(", ")],[o(`Next
下次触发`),s],[n.next_delayed?.trigger==="repeat"?o(`Next repeat
下次循环`):o(`Delayed run
延迟运行`),n.next_delayed&&t("a",{href:at(n.next_delayed.id),children:t(C,{at:n.next_delayed.not_before,job:e})})],[o(`Paused
暂停于`),l],[o(`Paused until
暂停至`),n.resumes_at&&t(C,{at:n.resumes_at,job:e})],[o(`Pause reason
暂停原因`),n.pause?.reason],[o(`Shadow mode
影子模式`),n.shadow&&o(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[o(`Last success
上次成功`),t(C,{at:n.stats?.last_success_at,job:e})],[o(`Version
版本`),n.version],[Im(n.after_when),r(n.after)],[o(`Followed by
下游作业`),r(n.followed_by)],[o(`Labels
标签`),n.labels&&t(We,{of:n.labels,to:i=>P("/ui/jobs",{label:i})})]]})}function Dm({id:e,tab:n}){let r=k(H(e,"",{lang:me.value}),{on:["job","run","fire"],job:e}),s=k(r.error?.status===404?H(e,"/versions"):null).data,a=Si.find(({name:p})=>p===n);if(!a)return t(rs,{});let l=r.data,i=l?[l]:[],{namespace:m,name:c}=et(e),u=l&&t(g,{children:[t(D,{primary:!0,action:ds(i),shortcut:"r"}),t(D,{action:l.paused?is(i):as(i)}),t(D,{action:ls(i)}),t("a",{class:"button",href:P("/ui/edit",{job:e}),children:[t(ge,{name:"edit"}),o(`Edit
编辑`)]}),t(D,{action:ps(i)})]}),d=l?t(_s,{job:l}):s&&t(_,{state:"deleted"});return t(F,{title:`${X(e)} · ${o(a.title)}`,heading:t(Ue,{id:e}),aside:d,actions:u,zone:W(e),children:[!s&&t(be,{of:r}),s&&t(v,{tone:"warn",children:[o(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",t("a",{href:Ae(e,"versions"),children:o(`Restore a version
恢复某个版本`)})]}),l?.description&&t("p",{class:"description",children:l.description}),l&&t(jm,{id:e,job:l}),l&&t(Da,{job:l}),l??s?t(g,{children:[t("nav",{class:"tabs","aria-label":o(`Views of the job
作业视图`),children:[Si.map(p=>t("a",{href:Ae(e,p.name),"aria-current":p===a?"page":void 0,children:o(p.title)},p.name)),t("a",{class:"away",href:P("/ui/timeline",{ns:m,job:c}),children:o(`Timeline
时间线`)}),t("a",{href:Ur(e),children:o(`Ledger
台账`)})]}),t(a.View,{id:e,job:l})]}):!r.error&&t(Te,{})]})}function Im(e){return e==="any"?o(`Runs after any of
上游作业（任一）`):e==="same_day"?o(`Runs for each day after
上游作业（同一天）`):o(`Runs after
上游作业`)}function Jm(e){let n=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(n)?`"${n.replaceAll('"','""')}"`:n}function _i(e){return`\uFEFF${e.map(n=>`${n.map(Jm).join()}\r
`).join("")}`}var Mm=1e5,Pi=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id"],Bm=e=>[...Pi.map(n=>({count:1,...e})[n]),(e.failure??e.cause)?.text];async function zm(e){let{items:n,next_page_token:r,incomplete:s}=await Ts(P("/v1/fires",e),Mm),a=n.map(Bm),l=document.createElement("a");l.href=URL.createObjectURL(new Blob([_i([[...Pi,"cause"],...a])],{type:"text/csv"})),l.download=r?`ledger-newest-${a.length}.csv`:"ledger.csv",l.click(),URL.revokeObjectURL(l.href),r&&Ve(o(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:a.length})),s&&Ve(Ps(s))}function Ri({filter:e}){let[n,r]=x(!1);return t("button",{onClick:()=>{n||(r(!0),zm(e).catch(a=>Ve(K(a).message)).finally(()=>r(!1)))},"aria-disabled":n,children:[t(ge,{name:"download"}),n?o(`Loading…
加载中…`):"CSV"]})}var bo=e=>ao(T(e),e.scheduled_at);function qm({outcome:e,result:n,scheduled_at:r,started_at:s}){return!e&&$(r)>we()?"committed":n??(e==="ran"&&s?"running":e)}function Wm({fire:e}){return t("span",{class:"spaced",children:[t(An,{state:qm(e),reason:e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:E({open:bo(e)}),children:["×",N(e.count)]}),!!e.healed&&t(_,{state:"healed"})]})}var Vm=()=>[{title:o(`Due
计划时间`),width:jn(),cell:e=>t("a",{href:E({open:bo(e)}),children:t(C,{at:e.scheduled_at,job:T(e)})})},$n(),{title:o(`Outcome
结果`),width:220,cell:e=>t(Wm,{fire:e})},{title:o(`Cause
原因`),least:200,cell:e=>t(mt,{of:e,job:T(e)})},{title:o(`Duration
耗时`),width:90,show:"wide",cell:e=>t(Ot,{run:e})},{title:o(`Run
运行`),width:134,show:"minor",cell:e=>t(ee,{id:e.run_id??e.healed_by})}],Hm=["succeeded","failed","skipped","cancelled","ran","undecided"],Um=[...rr,"lost"];function Gm(){let{job:e,q:n,label:r}=Ce();return[Zt(),e,n&&`*${n}*`,...r].filter(Boolean).join(" ")||o(`All jobs
所有作业`)}function Qm(){let e={...Ce(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,w(a)]))},n=se("/v1/fires",e,{on:["fire","run"]}),r=kt(n,bo),s=t(g,{children:[t(ht,{selection:r,actions:[so(r.rows)]}),r.rows.length===0&&t(D,{action:ro(Ce(),Gm(),W())}),t(Ri,{filter:e})]});return t(F,{title:o(`Ledger
台账`),fill:!0,actions:s,children:[t(de,{children:[t(He,{}),t(Fe,{name:"outcome",label:o(`Outcome
结果`),all:o(`Any outcome
所有结果`),words:Hm}),t(Fe,{name:"reason",label:o(`Reason
原因`),all:o(`Any reason
所有原因`),words:Um}),t(Mt,{})]}),t(Dt,{list:n,label:o(`Ledger
台账`),columns:Vm(),keyOf:bo,selection:r,empty:o(`No due time matches the filter.
没有符合条件的记录。`)}),t(io,{})]})}var Cr=["draining","maintenance","standby"],Ai=(e,n)=>e.map(({name:r})=>({name:r,requires:{to:"administer"},perform:async s=>I("PUT",Kt(r,"/status"),n(s))})),an=(e,n=1/0)=>({verb:o(`Drain
排空`),icon:"pause",dangerous:!0,body:t(g,{children:[t("p",{children:o(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(r=>r.status==="ready"&&!r.no_jobs).length>=n&&t(v,{tone:"warn",children:o(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),e.some(r=>r.needed_for_quorum)&&t(v,{tone:"warn",children:o(`If you stop this node now, the cluster loses its quorum and starts no jobs.
如果现在停止此节点，集群将失去法定人数，无法启动任何作业。`)}),t(M,{name:"deadline",label:o(`Deadline
截止期限`),placeholder:"30m",hint:o(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Ne,{name:"force",label:o(`Stop running tasks immediately
立即终止运行中的任务`)}),t(ne,{name:"status",label:o(`Node status
显示状态`),options:Cr.map(r=>[r,A(r)])})]}),targets:Ai(e.filter(r=>r.status!=="left"),r=>({status:Cr.find(s=>s===Z(r,"status")),deadline:Bn(r,"deadline","30m"),force:r.has("force")}))}),ln=e=>({verb:o(`Return to service
重新启用`),icon:"play",body:t("p",{children:o(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:Ai(e.filter(n=>[...Cr,"faulty"].includes(n.set_status)),()=>({status:"ready"}))});V(["manual","手动"]);function Sr({run:e}){return e.delayed_until?t(_,{state:"delayed"}):t(_,{state:e.state==="pending"&&$(e.scheduled_at)>we()?"committed":e.state})}var yo=()=>[{title:o(`Run
运行`),width:134,show:"minor",cell:e=>t(ee,{id:e.id})},$n(),{title:o(`State
状态`),width:116,cell:e=>t(Sr,{run:e})},{title:o(`Due
计划时间`),width:jn(),cell:e=>t("a",{class:"quiet",href:at(e.id),tabIndex:-1,children:t(C,{at:En(e),job:T(e)})})},{title:o(`Duration
耗时`),width:80,show:"minor",cell:e=>t(Ot,{run:e})},{title:o(`Started by
发起者`),width:110,show:"minor",cell:e=>t("span",{title:`${Oo(e)}
${o(`Trigger
触发方式`)}: ${A(e.trigger)}`,children:Oo(e)})},{title:o(`Nodes
节点`),width:120,show:"wide",cell:e=>t(ct,{names:e.nodes})},{title:o(`Cause
原因`),least:220,cell:e=>t(mt,{of:e,job:T(e)})}],Km=()=>yo().filter(({title:e})=>e!==o(`State
状态`)).map(e=>e.title===o(`Cause
原因`)?{...e,least:300}:e),Zm=["state","trigger","node","from","to","by","failure_group"];function Xm(){let e={...Ce(),...Object.fromEntries(Zm.map(s=>[s,w(s)]))},n=se("/v1/runs",e,{on:["run"]}),r=kt(n,s=>s.id);return t(F,{title:o(`Runs
运行`),fill:!0,actions:t(ht,{selection:r,actions:[Jn(r.rows),Mn(r.rows)]}),children:[t(de,{children:[t(He,{}),t(Et,{name:"node",label:o(`Node
节点`)}),t(Fe,{name:"state",label:o(`State
状态`),all:o(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(Fe,{name:"trigger",label:o(`Trigger
触发方式`),all:o(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","repeat","heal","backfill"]}),t(Mt,{}),t(Et,{name:"by",label:o(`Period applies to
时段依据`),text:w("by")==="ended"?o(`End of the run
运行结束时间`):void 0}),t(Et,{name:"failure_group",label:o(`Cause
原因`),text:o(`One group of failures
一组失败`)})]}),t(Dt,{list:n,label:o(`Runs
运行`),columns:w("state")==="failed"?Km():yo(),keyOf:s=>s.id,selection:r,empty:o(`No run matches the filter.
没有符合条件的运行。`)})]})}var Li=({trigger:e})=>e==="delayed"||e==="repeat";var Ym=e=>[2,10,50].filter(n=>e>=n).length;function Ni(){let e=k("/v1/nodes/rtt",{on:["node"],every:1e4});return t(R,{title:o(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(z,{of:e,children:({nodes:n,rtt_ms:r,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":o(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),n.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:n.map((a,l)=>t("tr",{children:[t("th",{scope:"row",children:a}),r[l]?.map((i,m)=>t("td",{class:"ticking","data-shade":i===null||l===m?void 0:Ym(i),children:l===m?"":i?.toFixed(i<10?1:0)??"?"},m))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:l})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",l.toFixed(1)]},a.join()))})]})})})}var $i=["region","label","version"],Fi=e=>({region:o(`Region
区域`),label:o(`Label
标签`),version:o(`Version
版本`)})[e];function ed({by:e,name:n}){return n?e==="version"?t("span",{title:n,children:n}):t("a",{class:"name",href:gt({region:null,label:null,[e]:n}),title:n,children:n}):t(ue,{})}function Ei({by:e,name:n,states:r,n:s}){if(s===0)return t(g,{children:"0"});let a=t(_,{state:r.at(-1)??"",children:N(s)});return e==="version"||!n?a:t("a",{href:gt({q:null,region:null,label:null,[e]:n,state:r.join()}),children:a})}var td=e=>[{title:Fi(e),cell:({name:n})=>t(ed,{by:e,name:n})},{title:o(`Ready
就绪`),width:130,cell:({ready:n,nodes:r})=>`${N(n)} / ${N(r)}`},{title:o(`Unreachable
失联`),width:120,cell:({name:n,unreachable:r})=>t(Ei,{by:e,name:n,states:["suspect","down"],n:r})},{title:o(`Faulty
故障`),width:100,show:"minor",cell:({name:n,faulty:r})=>t(Ei,{by:e,name:n,states:["faulty"],n:r})},{title:o(`Out of service
已停用`),width:110,show:"minor",cell:n=>N(n.out_of_use)},{title:o(`Running
运行中`),width:90,show:"minor",cell:({running:n})=>N(n)},{title:o(`Load
负载`),width:240,cell:({load:n,capacity:r})=>t(Oe,{used:n,limit:r})}];function Oi({summary:e}){let n=$i.find(l=>l===w("by"))??"region",r=o(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=$i.map(l=>[l,Fi(l)]),a=e[`${n}s`];return t(R,{title:r,class:"worker-totals",actions:t(_e,{label:o(`Group by
分组方式`),value:n,options:s,onChange:l=>Je({by:l})}),children:[t(J,{label:r,columns:td(n),rows:a,keyOf:({name:l})=>l,empty:o(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(v,{tone:"info",children:o(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}V(["leader","主节点"],["worker","工作节点"]);var vo={on:["node","leader"],every:1e3},ko=(e={})=>k(P("/v1/nodes/summary",e),{on:["node"],every:3e3}),xo=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,wo=e=>e.worker?o(`worker
工作节点`):e.leader?o(`leader
主节点`):e.voter?o(`voter
投票者`):o(`non-voter
无投票权`),_r=({region:e,zone:n})=>[e,n].filter(Boolean).join(" / ");function Pr({node:e}){if(!e.lease_until)return t(ue,{});let n=$(e.lease_until)-we();return n>0?t("span",{class:"ticking",children:Q(n)}):t(_,{state:"down",children:o(`expired
已过期`)})}function Rr({node:e}){let n=qe(e.clock_offset??"");return Number.isNaN(n)?t(ue,{}):t("span",{class:"ticking",children:(n<=-.5?"−":"+")+Q(n)})}var Ar=({node:e})=>e.no_jobs?t(g,{children:o(`no jobs
不运行作业`)}):t(Oe,{used:e.load,limit:e.capacity});function ji({total:e=0,available:n=0}){return e?t(Oe,{used:e-n,limit:e,text:`${Math.round((1-n/e)*100)}%`}):t(ue,{})}function Lr({node:{name:e,fault:n,set_status:r,measured:s}}){return!n||r!=="faulty"&&!s?.probe?.error?null:t(v,{tone:"bad",children:o(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:n.reason})})}var Di=()=>[{title:o(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:Hr(e),title:e,children:e})},{title:o(`Status
状态`),width:130,cell:e=>t(_,{state:e.status})},{title:o(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:wo(e)}):wo(e)},{title:o(`Load
负载`),width:180,cell:e=>t(Ar,{node:e})},{title:o(`Running
运行中`),width:80,show:"minor",cell:e=>N(e.running)},{title:o(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(ji,{total:e?.memory_total,available:e?.memory_available})},{title:o(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(ji,{total:e?.disk_total,available:e?.disk_available})},{title:o(`Lease
租约`),width:116,show:"minor",cell:e=>t(Pr,{node:e})},{title:o(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(Rr,{node:e})},{title:o(`Region
区域`),show:"minor",cell:e=>_r(e)||t(ue,{})},{title:o(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],nd=100,od=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function rd({summary:e}){let{q:n,label:r}=Ce(),s={q:n,label:r,region:w("region").trim(),state:w("state")},a=ko(s).data?.workers,l=P("/v1/nodes",{role:"worker",...s,page_token:w("page"),per_page:nd}),i=k(l,vo),m=kt(i,({name:d})=>d),c=i.data?.next_page_token,u=i.data?.items.length??0;return t(R,{title:o(`Workers
工作节点`),class:"workers",actions:t(ht,{selection:m,actions:[an(m.rows,xo(e)),ln(m.rows)]}),children:[t(de,{children:[t(bt,{name:"q",label:o(`Filter by name
按名称筛选`),main:!0}),t(bt,{name:"region",label:o(`Region
区域`)}),t(bt,{name:"label",label:o(`Label: key=value
标签：键=值`)}),t(Fe,{name:"state",label:o(`Status
状态`),all:o(`Any state
所有状态`),words:od})]}),t(be,{of:i}),t(J,{label:o(`Workers
工作节点`),columns:Di().filter(({title:d})=>d!==o(`Role
角色`)),rows:i.data?.items??(i.error&&[]),outdated:i.of!==l,keyOf:({name:d})=>d,selection:m,empty:o(`No worker matches.
没有符合条件的工作节点。`)},l),t("div",{class:"pager",children:[u>0&&a&&t("span",{children:o(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:u,n:a.nodes+a.left})}),c&&t("a",{href:E({page:c}),children:o(`Next page
下一页`)}),w("page")&&t("a",{href:E({page:null}),children:o(`First page
第一页`)})]})]})}function sd(){let e=k("/v1/nodes?role=server&per_page=1000",vo),n=ko().data,r=kt(e,({name:s})=>s);return t(F,{title:o(`Nodes
节点`),actions:t(ht,{selection:r,actions:[an(r.rows,xo(n)),ln(r.rows)]}),children:[t(be,{of:e}),e.data?.items.map(s=>t(Lr,{node:s},s.id)),t(J,{label:o(`Nodes
节点`),columns:Di(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:r,empty:""}),n&&n.workers.nodes+n.workers.left>0&&t(g,{children:[t(Oi,{summary:n}),t(rd,{summary:n})]}),t(Ni,{})]})}function ad({error:{kind:e,namespace:n,job:r,text:s,fix:a,since:l,more:i}}){return t(v,{tone:"warn",children:[t("div",{class:"spaced",children:[t("strong",{children:A(e)}),t(C,{at:l}),n&&r&&t(Ge,{id:T({namespace:n,job:r})})]}),t("div",{children:jt(s)}),t("div",{children:o(`Suggested fix: {fix}
建议的处理方法：{fix}`,{fix:a})}),i&&t("div",{children:o(`Further errors of this kind: {more}
另有 {more} 个同类错误`,{more:i})})]})}function Ii({total:e,available:n}){return t(Oe,{used:e-n,limit:e,text:`${Yt(e-n)} / ${Yt(e)}`})}var Nr=(e=[])=>e.length>0&&e.map(n=>t("div",{children:n},n)),Ji=({job:e,task:n,node:r,error:s})=>`${e}/${n} · ${s??r}`;function id({node:{name:e,fault:n,measured:r,quarantined:s}}){let a=k(s?Kt(e,"/details"):null,{on:["node","run"]}).data,l=r?.probe;return!n&&!s?null:t("div",{class:"card padded",children:t(re,{rows:[[o(`Failed starts
失败的启动`),Nr([...new Set(n?.failed.map(Ji))])],[o(`Successful starts on other nodes
其他节点上成功的启动`),Nr([...new Set(n?.worked?.map(Ji))])],[o(`Latest probe
最近一次探测`),n&&l?.fault===n.index&&(l.error??A("succeeded"))],[o(`Quarantined tasks
已隔离的任务`),Nr(a?.quarantined.map(({job:i,task:m,reason:c})=>`${i}/${m} · ${c}`))]]})})}function ld({node:e}){let n=e.measured,r=e.status_set_at&&t(g,{children:[A(e.set_status)," · ",t(C,{at:e.status_set_at})," ",Se(e.status_set_by)]});return t(g,{children:[t("div",{class:"card padded",children:t(re,{rows:[[o(`Load
负载`),t(Ar,{node:e})],[o(`Processors
处理器`),n&&t(Oe,{used:n.average,limit:n.cores,text:`${n.average.toFixed(2)} / ${n.cores}`})],[o(`Memory
内存`),n&&t(Ii,{total:n.memory_total,available:n.memory_available})],[o(`Disk
磁盘`),n&&t(Ii,{total:n.disk_total,available:n.disk_available})]]})}),t(re,{rows:[[o(`Role
角色`),wo(e)],[o(`Status
状态`),r],[o(`Deadline
截止期限`),e.evict_at&&t(C,{at:e.evict_at})],[o(`Last contact
最近联系`),t(Ft,{at:e.last_contact})],[o(`Lease
租约`),t(Pr,{node:e})],[o(`Clock
时钟偏差`),t(Rr,{node:e})],[o(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:N(e.applied_index)})],[o(`Address
地址`),e.http],[o(`Join token
加入令牌`),e.enrollment?.token],[o(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[o(`Region
区域`),_r(e)],[o(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[o(`Joined
加入时间`),t(C,{at:e.joined_at})],[o(`Last crash
最近一次崩溃`),e.crashes&&t(C,{at:e.crashes.at(-1)})],[o(`Certificate expiry
证书到期时间`),n?.findings?.expiries?.map(({subject:s,until:a})=>t("div",{children:[t(C,{at:a})," ",t("small",{children:s})]},s))],[o(`Labels
标签`),e.labels&&t(We,{of:e.labels})]]}),n?.disk_nearly_full&&t(v,{tone:"warn",children:n.output_cut?o(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):o(`The disk is nearly full.
磁盘即将写满。`)}),n?.backup_error&&t(v,{tone:"warn",children:o(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:n.backup_error})}),n?.findings?.errors?.map((s,a)=>t(ad,{error:s},a))]})}function cd({node:e}){let n=k(P("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(R,{title:o(`Latest runs
最近的运行`),actions:t("a",{href:P("/ui/runs",{node:e}),children:o(`All
全部`)}),children:[t(ce,{of:n.data}),t(z,{of:n,children:({items:r,incomplete:s})=>t(J,{label:o(`Latest runs
最近的运行`),columns:yo(),rows:r,keyOf:({id:a})=>a,empty:s?o(`None of the stored records match.
已保存的记录中没有匹配项。`):o(`None yet.
暂无。`)})})]})}function md({name:e}){let n=k(Kt(e,"/details"),vo),r=ko().data,s=n.data?.node,a=n.error?.status===404?{data:{}}:n,l=s?[s]:[],i=t(g,{children:[t(D,{primary:!0,action:ln(l)}),t(D,{action:an(l,xo(r))})]});return t(F,{title:s?.name??e,aside:s&&t(g,{children:[t(_,{state:s.status}),t(Ss,{silence:s.silence})]}),actions:i,children:t(z,{of:a,children:()=>s?t(g,{children:[t(Lr,{node:s}),t(id,{node:s}),t(ld,{node:s}),t(Ms,{node:s.name}),t(cd,{node:s.name})]}):t(v,{tone:"bad",children:o(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}var dd=()=>[{title:o(`Pool
资源池`),cell:({name:e})=>t("strong",{title:e,children:e})},{title:o(`In use
已使用`),cell:({used:e,limit:n})=>t(Oe,{used:e,limit:n})},{title:o(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:n})=>N(Math.max(n-e,0))},{title:o(`Jobs
作业`),width:110,cell:({jobs:e})=>N(e)}];function ud(){let e=k("/v1/pools?per_page=1000",{on:["pool"]});return t(F,{title:o(`Pools
资源池`),fill:!0,children:[t("p",{class:"description",children:o(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(be,{of:e}),t(J,{main:!0,label:o(`Pools
资源池`),columns:dd(),rows:e.data?.items??(e.error&&[]),keyOf:({name:n})=>n,empty:!e.error&&o(`There are no pools. Define one with a pool block in a job file.
还没有资源池。可在作业文件中用 pool 块创建。`)})]})}function pd({outcome:e,signal:n,exit_code:r,error:s="",note:a,late_result:l,idle_timeout:i}){let m=i&&o(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:i}),u=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?n?o(`killed by {signal}
被信号 {signal} 终止`,{signal:n}):o(`exit code {code}
退出码 {code}`,{code:String(r)}):s,d=l&&!l.counted?o(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:A(l.outcome??"")}):"";return[m,u,d,a].filter(Boolean).join("; ")}var fd=e=>!!(e.node||e.started_at);function hd(e,n){let r=e.shards>1||n.name?`${e.name}/${n.name??n.shard}`:e.name,s=n.wait?"waiting":n.state,l=[...n.past??[],...fd(n.attempt)?[n.attempt]:[]].map(u=>{let p=!u.node&&u.outcome==="succeeded"?n.reason:u.outcome?pd(u):n.waiting;return{key:`${e.name} ${n.shard} ${u.number}`,name:r,task:e,shard:n,attempt:u,state:u.outcome??s,why:p?.length?p:u.placed??"",cause:u.outcome?void 0:n.waiting_cause}}),i=l.at(-1)?.state===s,m=l.length===0||["pending","skipped","succeeded"].includes(n.state);if(i||!m)return l;let c=n.waiting??n.reason??"";return[...l,{key:`${e.name} ${n.shard}`,name:r,task:e,shard:n,state:s,why:c,cause:n.waiting_cause}]}function Mi({tasks:e=[]}){return e.flatMap(n=>{let r=new Set(n.items?.filter(({state:d})=>d==="skipped").map(({name:d})=>d)),a=(n.left_out??[]).filter(d=>!r.has(d)).map(d=>{let p=`${n.name}/${d}`;return{key:p,name:p,task:n,state:"skipped",why:o(`no shard: the node was unreachable, faulty or outdated when the task started
没有分片：任务启动时该节点无法访问、有故障或版本过旧`)}}),l=n.marked_done?o(`Marked as done
标记为完成`):n.reason??"",i={key:n.name,name:n.name,task:n,state:n.state,why:l};if(!n.items?.length)return[i];let m=n.state==="skipped"&&!n.skipped,c=n.state==="failed"?n.shards-n.items.length:0,u=c>0?[{...i,why:o(`Shards that were not started: {n}
未启动的分片：{n} 个`,{n:c})}]:[];return[...n.items.flatMap(d=>hd(n,d)),...a,...m||n.marked_done?[i]:u]})}var Gt=({attempt:e})=>!!(e?.started_at&&e.node);function $r(e){let n=e.filter(Gt),r=n.find(({shard:s,task:a})=>s?.state==="failed"&&!a.marked_done)?.shard;return n.findLast(({shard:s})=>s===r)??n.find(({state:s})=>s==="running")??n.at(-1)}function Bi(e,n,r="",s=""){let a=e.filter(l=>l.task.name===n&&(r===""||l.shard?.shard===Number(r)));return s!==""?a.find(l=>l.attempt?.number===Number(s)):(r===""?$r(a):a.findLast(Gt))??a.at(-1)}var gd=/[^\r]{1,1000}/gu;function zi(e){return e.streams.map(n=>({...n,lines:e.lines.filter(({stream:r})=>r===n.stream)}))}function bd(e){let n=[],r,s=({stream:a,offset:l,time:i,text:m})=>{let c=Math.max(Date.parse(i??"")||0,n.at(-1)?.time??0),u=m.replace(/\r?\n$/,"");(u.length<=1e3&&!u.includes("\r")?[u]:u.match(gd)??[""]).forEach((p,h)=>n.push({stream:a,offset:l,piece:h,time:c,text:p}))};for(let a of e.flatMap(l=>l.lines))r=r?{...r,text:r.text+a.text}:a,a.text.endsWith(`
`)&&(s(r),r=void 0);return r&&s(r),n}function yd(e,{offset:n,first:r,next:s,size:a},l){let i=!l.at(-1)?.lines.at(-1)?.text.endsWith(`
`),m=n>r&&e[1]?.piece===0?1:0,c=s<a&&i&&e.at(-1)?.piece===0?e.length-1:e.length;return m<c?e.slice(m,c):e}var To=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(n){this.streams.clear(),this.sizes.clear(),this.append(n)}append(n){let r=this.streams.size===0;for(let s of zi(n)){let a=this.streams.get(s.stream)??[],l=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(l&&s.lines.length===0)&&(this.streams.set(s.stream,qi(l?[...a,s]:[s],"oldest")),r=!0)}r&&this.merge()}prepend(n,r){let s=this.streams.get(n)??[],a=r.flatMap(zi),[l]=s;l&&a.at(-1)?.next===l.offset?this.streams.set(n,qi([...a,...s],"newest")):l&&(l.first=l.offset),this.merge()}merge(){let n=this.ranges.map(u=>{let d=this.streams.get(u.stream)??[];return{...u,rows:yd(bd(d),u,d)}}),r=n.filter(({offset:u,first:d})=>u>d).map(({stream:u,rows:d})=>({stream:u,time:d[0]?.time??0})),s=n.filter(({next:u,size:d})=>u<d).map(({stream:u,rows:d})=>({stream:u,time:d.at(-1)?.time??1/0})),[a]=r.sort((u,d)=>d.time-u.time),[l]=s.sort((u,d)=>u.time-d.time);this.endsFirst={above:a?.stream,below:l?.stream};let[i,m]=[a?.time??0,l?.time??1/0],c=({time:u})=>i>m||u>=i&&u<=m;this.rows=n.flatMap(({rows:u})=>u.filter(c)).sort((u,d)=>u.time-d.time)}get ranges(){return[...this.streams].map(([n,r])=>({stream:n,offset:r[0]?.offset??0,next:r.at(-1)?.next??0,first:r.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(n)??0}))}get extent(){let n=r=>this.ranges.reduce((s,a)=>s+Math.max(r(a),0),0);return{before:n(r=>r.offset-r.first),behind:n(r=>r.size-r.next),size:n(r=>r.size)}}};function qi(e,n){let r=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,l)=>a+l.lines.length,0);for(;e.length>1&&(r()>1048576||s()>2e4);)e.splice(n==="oldest"?0:-1,1);return e}var wd=32768,Er=65536,vd=8192,kd=4*Er,cn=({run:e,...n},r={})=>Le(e,"/logs",{...n,...r}),Co=class{constructor(n){this.ref=n}ref;buffer=new To;missing="";tailOnly=!1;async read(n){let r=await bn(cn(this.ref,{format:"lines",limit:Er,...n}));return this.missing=r.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=r.headers.get("X-Rota-Log-Source")==="tail",await r.json()}async toEnd(){this.buffer.reset(await this.read({tail:wd}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:n,offset:r,time:s}){let a=n==="both"?{offset:0}:{[`${n}_offset`]:Math.max(r-vd,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(n){if(this.tailOnly||n&&this.buffer.extent.behind>kd)return this.toEnd();let r=Object.fromEntries(this.buffer.ranges.map(({stream:l,next:i})=>[`${l}_offset`,i])),s=this.buffer.ranges.every(({next:l,size:i})=>l<i),a=await this.read({...r,stream:s&&!n?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let n=this.buffer.ranges.find(({stream:i})=>i===this.buffer.endsFirst.above);if(!n)return;let{stream:r,offset:s,first:a}=n,l=[];for(let i=Math.max(a,s-Er);i<s;){let m=await this.read({stream:r,offset:i,limit:s-i});if(this.tailOnly)return this.toEnd();if(l.push(m),i=Math.max(m.streams[0]?.next??s,i+1),m.lines.length===0)break}this.buffer.prepend(r,l)}};var So=500,Wi=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&");async function Vi(e,n,r){let s=[],a={},l={};for(let i=!0;i;){let c=await(await bn(cn(e,{grep:Wi(n),ignore_case:"true",...a}),{signal:r})).json();if(s.push(...c.lines),s.length>So)return{lines:s.slice(0,So),limited:!0};i=!1;for(let{stream:u,next:d,size:p}of c.streams.filter(({stream:h})=>h!=="both"))a[`${u}_offset`]=d,i||=d<Math.min(l[u]??=p,p)}return{lines:s,limited:!1}}function Hi(e,n){let r=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=new RegExp(Wi(n),"iu").exec(r);if(!s)return[r.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${r.slice(s.index-40,s.index)}`:r.slice(0,s.index),s[0],r.slice(a,a+1e3)]}var xd=250;function Ui({attempt:{run:e,task:n,shard:r,attempt:s},text:a,running:l,zone:i,onChoose:m}){let[c,u]=x();if(oe(()=>{let h=new AbortController,f=setTimeout(()=>{Vi({run:e,task:n,shard:r,attempt:s},a,h.signal).then(b=>h.signal.aborted||u({text:a,found:b}),b=>h.signal.aborted||u({text:a,error:K(b).message}))},xd);return()=>{clearTimeout(f),h.abort()}},[e,n,r,s,a,l]),c?.text!==a)return t(Te,{});if(!c.found)return t(v,{tone:"bad",children:c.error});let{lines:d,limited:p}=c.found;return t("div",{class:"matches",children:[t("small",{role:"status",children:p?o(`The first {count} matching lines
前 {count} 个匹配的行`,{count:So}):o(`Matching lines: {count}
匹配的行数：{count}`,{count:d.length})}),d.map(h=>{let[f,b,y]=Hi(h.text,a);return t("button",{class:h.stream,onClick:()=>m(h),children:[t("span",{class:"stamp",children:h.time&&ve(Date.parse(h.time),i).slice(11,19)}),t("bdi",{children:[t(pt,{text:f}),t("mark",{children:t(pt,{text:b})}),t(pt,{text:y})]})]},`${h.stream} ${h.offset}`)})]})}V(["off","已关闭"]);var _t=18,Fr=100,Td=400;function Cd({buffer:e},{loaded:n,complete:r},s){let{behind:a}=e.extent;return s.leap??!n?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!r)?"newer":void 0}function Sd(e,n,r){let[s,a]=x({reads:0,loaded:!1,complete:!1}),l=te(!1),i=Cd(e,s,n),{running:m,following:c}=n;return oe(()=>{if(!i||l.current)return;let u=async()=>{l.current=!0;let h={loaded:!0,error:void 0,...i!=="older"&&{complete:!m}};try{typeof i=="object"?await e.toLine(i):i==="newer"?await e.newer(c):await e[{start:"toStart",end:"toEnd",older:"older"}[i]](),i!=="older"&&i!=="newer"&&r()}catch(f){h={error:K(f).message}}l.current=!1,a(f=>({...f,...h,reads:f.reads+1}))},d=i==="newer"&&m&&(c||e.buffer.extent.behind===0),p=setTimeout(()=>{u()},s.error?$t:d?Td:0);return()=>clearTimeout(p)},[e,i,m,c,s,r]),s}var _d=(e,n)=>e.stream===n.stream&&e.offset===n.offset&&e.piece===n.piece,Gi=(e,n)=>e.stream===n?.stream&&e.offset===n.offset;function Qi({attempt:e,job:n,running:r,title:s,actions:a}){let[l]=x(()=>new Co(e)),[i,m]=x(!0),[c,u]=x(),[d,p]=x(""),[h,f]=x(),b=te(null),y=te({rows:[],scrolled:0}),[S]=x(()=>()=>{y.current.rows=[],u(void 0)}),{rows:j,extent:q}=l.buffer,{top:ae,bottom:Re,first:ie,last:Ie}=On(b,j.length,_t),Xe=i?j.length<Fr:ae<Fr,le=Sd(l,{running:r,following:i,nearTop:Xe,nearBottom:Re>j.length-Fr,leap:c},S);!i&&j!==y.current.rows&&(y.current.scrolled=b.current?.scrollTop??0),ke(()=>{let[L,Y]=[b.current,y.current];if(!L||Y.rows===j&&!i)return;let he=Math.max(Math.floor(Y.scrolled/_t),Math.min(2,Y.rows.length-1)),Ye=Y.rows[he],pn=Ye?j.findIndex(Ro=>_d(Ro,Ye)):-1,ml=Math.max(j.findIndex(Ro=>Gi(Ro,h))-3,0)*_t;L.scrollTop=i?L.scrollHeight:pn<0?ml:Y.scrolled+(pn-he)*_t,y.current={rows:j,scrolled:L.scrollTop},L.dispatchEvent(new Event("scroll"))},[j,i,h]);let Pt=({currentTarget:L})=>{let Y=L.scrollHeight-L.scrollTop-L.clientHeight<_t/2;!Y&&L.scrollTop<y.current.scrolled&&m(!1),Y&&L.scrollTop>y.current.scrolled&&q.behind===0&&m(!0),y.current.scrolled=L.scrollTop},Qt=L=>{m(L==="end"),f(typeof L=="object"?L:void 0),u(L)},dn=W(n),un=`${e.task}/${e.shard} #${e.attempt}`,Po=q.before===0&&l.buffer.ranges.some(L=>L.first>0);return t("section",{class:"card log","aria-label":o(`Log of {attempt}
{attempt} 的日志`,{attempt:un}),children:[t("div",{class:"card-head",children:[t("h2",{children:s}),t("div",{class:"actions",children:[t("small",{children:Yt(q.size)}),t("input",{type:"search","aria-label":o(`Search the output
搜索输出`),placeholder:o(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:d,onInput:L=>p(L.currentTarget.value)}),t("button",{onClick:()=>Qt("start"),children:o(`Start
开头`)}),t("button",{"aria-pressed":i,onClick:()=>Qt("end"),children:r?o(`Follow
跟随`):o(`End
末尾`)}),t("a",{class:"button icon-button",href:qr(cn(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":o(`Download
下载`),title:o(`Download
下载`),children:t(ge,{name:"download"})}),a]})]}),le.error&&t(v,{tone:"bad",children:le.error}),l.missing&&t(v,{tone:"warn",children:o(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:l.missing})}),Po&&ae===0&&t(v,{tone:"info",children:o(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),d&&t(Ui,{attempt:e,text:d,running:r,zone:dn,onChoose:Qt}),t("div",{class:"lines",ref:b,tabIndex:0,role:"group","aria-label":un,onScroll:Pt,children:[t("div",{style:{height:`${j.length*_t}px`,paddingTop:`${ie*_t}px`},children:j.slice(ie,Ie).map(({stream:L,offset:Y,piece:he,time:Ye,text:pn})=>t("div",{class:L,"aria-current":Gi({stream:L,offset:Y},h)||void 0,children:[t("span",{class:"stamp",children:Ye>0&&he===0&&ve(Ye,dn).slice(11,19)}),t("bdi",{children:t(pt,{text:pn})})]},`${L} ${Y} ${he}`))}),!le.loaded&&!le.error&&t(Te,{}),le.loaded&&j.length===0&&t(B,{children:r?o(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):o(`There is no output.
没有输出。`)})]})]})}var Or=4;function Ki(e){let n=At("task").slice(0,Or).flatMap((r,s)=>Bi(e,r,At("shard")[s],At("attempt")[s])??[]);return n.length>0?[...new Set(n)]:[$r(e)??[]].flat()}function _o(e){let n=e.length>1?e.filter(r=>r.attempt):e;return E({task:n.map(({task:r})=>r.name),shard:n.flatMap(({shard:r})=>r?String(r.shard):[]),attempt:n.flatMap(({attempt:r})=>r?String(r.number):[])})}function Pd({run:e,one:n,others:r}){let{task:s,shard:a,attempt:l,name:i,state:m}=n,c=t(g,{children:[t("span",{class:"clip",children:[i," ",l&&`#${l.number}`]}),t(_,{state:m})]}),u=r.length>0&&t("a",{class:"button icon-button",href:_o(r),"aria-label":o(`Close
关闭`),title:o(`Close
关闭`),children:t(ge,{name:"cross"})});if(!a||!l||!Gt(n))return t(R,{title:c,actions:u,children:t(B,{children:[t("p",{children:s.wait_driver?o(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):o(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),s.child_run_id&&t("p",{children:[o(`Called run
被调用的运行`)," ",t(ee,{id:s.child_run_id})]}),n.why&&t(O,{cause:n.cause,text:n.why,job:T(e)})]})});let d={run:e.id,task:s.name,shard:a.shard,attempt:l.number};return t(Qi,{attempt:d,job:T(e),running:!l.outcome,title:c,actions:u})}function Rd({one:{name:e,attempt:n}}){return n?.call?.executor?t(re,{rows:[[o(`Task
任务`),`${e} #${n.number}`],[o(`Executor
执行器`),n.call.executor],[o(`Log ID
日志 ID`),t("code",{children:n.call.log_id})]]}):null}function Zi({run:e,shown:n}){return t(g,{children:[n.map(r=>t(Rd,{one:r},r.key)),t("div",{class:"logs",children:n.map(r=>t(Pd,{run:e,one:r,others:n.filter(s=>s!==r)},r.key))})]})}function Xi({progress:{percent:e,message:n}}){let r=Math.floor(e);return t("span",{title:n,children:[t("span",{class:"meter",role:"progressbar","aria-label":o(`Reported progress
任务报告的进度`),"aria-valuenow":r,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",r,"% ",n]})}function Ad({one:{attempt:e,state:n},span:r}){if(!e?.started_at)return null;let s=i=>Math.min(Math.max(Rs(i,r),0),1)*100,[a,l]=[s($(e.started_at)),s($(e.ended_at)||r.to)];return t("div",{class:"gantt",children:t("span",{class:Ee(n).tone,style:{left:`${a}%`,width:`${l-a}%`}})})}function Ld({task:e,why:n}){let r=e.state==="waiting"?e.depends_on:void 0;return n||(r?.length?o(`after {job}
在 {job} 之后`,{job:r.slice(0,5).join(", ")+(r.length>5?", …":"")}):"")}var Yi=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"}),jr=100;function Nd(e,n,r){let s=m=>[...new Set(m.flatMap(({attempt:c})=>c?.node||[]))],a=st(()=>s(e),[e]),l=a.length>jr?s(e.slice(n,r+1)).slice(0,jr):a,i=k(l.length>0?P("/v1/nodes",{id:[...l].sort().join()}):null,{on:["node"]});return new Map(i.data?.items.map(({id:m,name:c})=>[m,c]))}function el({run:e,tries:n,shown:r}){let[[s,a],l]=x([0,jr]),i=fn((f,b)=>l([f,b]),[]),m=Nd(n,s,a),c=st(()=>n.reduce((f,b)=>Math.min(f,$(b.attempt?.started_at)||1/0),1/0),[n]),u={from:c,to:Math.max($(e.ended_at)||yn.value,c+1)},d=c<1/0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:Q(u.to-c)})]}),p=st(()=>n.some(({attempt:f})=>f?.call),[n]),h=[{title:o(`Task
任务`),share:22,cell:f=>t("a",{href:_o([f]),onClick:Yi,title:f.name,"aria-current":r.includes(f)||void 0,children:[f.name," ",f.attempt&&t("span",{class:"muted",children:["#",f.attempt.number]})]})},{title:o(`State
状态`),width:164,cell:({state:f})=>t(_,{state:f})},{title:p?o(`Executor or node
执行器或节点`):o(`Node
节点`),width:p?190:100,show:"minor",cell:({attempt:f})=>f?.call?.executor?t("a",{href:P("/ui/executors",{ns:e.namespace,app:f.call.app}),title:f.call.executor,children:f.call.executor.replace(/^http:\/\/|\/$/g,"")}):t(ct,{names:[m.get(f?.node??"")]})},{title:o(`Timeline
时间线`),show:"minor",head:d||void 0,cell:f=>t(Ad,{one:f,span:u})},{title:o(`Duration
耗时`),width:84,show:"minor",cell:({attempt:f})=>f?.outcome&&!f.ended_at?t(ue,{}):t(Ln,{from:f?.started_at,to:f?.ended_at})},{title:o(`Details
详情`),cell:f=>{let b=f.attempt===f.shard?.attempt&&!f.shard?.waiting&&f.shard?.progress;if(b)return t(Xi,{progress:b});let y=f.attempt===f.shard?.attempt&&(f.shard?.child_run_id??f.task.child_run_id),S=Ld(f);return t(g,{children:[y&&t(ee,{id:y})," ",(S||!y)&&t(O,{cause:f.cause,text:S,job:T(e)})]})}},{title:o(`Show this log beside the others
并排显示此日志`),head:t(Dn,{children:o(`Show this log beside the others
并排显示此日志`)}),width:48,cell:f=>Gt(f)&&!r.includes(f)&&t("a",{class:"button icon-button plain pin",onClick:Yi,href:_o([...r.slice(0,Or-1),f]),"aria-label":o(`Show this log beside the others
并排显示此日志`),title:o(`Show this log beside the others
并排显示此日志`),children:t(ge,{name:"split"})})}];return t(J,{label:o(`Attempts
尝试`),tall:!0,columns:h,rows:n,onRange:i,keyOf:({key:f})=>f,isCurrent:f=>r.includes(f),empty:""})}var mn=20,tl=e=>e.slice(0,mn).join(", ")+(e.length>mn?", …":"");function $d({task:e,shards:n,run_id:r,for:s}){return`${(e&&n?o(`{n} shard of {task}|{n} shards of {task}
{task} 的 {n} 个分片`,{n,task:e}):e)??o(`steps that could not be checked
无法检查的步骤`)} (${s??r})`}var nl=e=>tl(Object.values(e.unstarted??{}).flat().map($d));function Ed({plan:e}){let n=(...r)=>tl(e.tasks.filter(({action:s})=>r.includes(s)).map(({name:s})=>s));return t(re,{rows:[[o(`Kept
保留`),n("keep")],[o(`Marked as done
标记为完成`),n("mark_done")],[o(`Passed without running
未运行即跳过`),nl(e)],[o(`Will run
将运行`),n("continue","repeat","add")],[o(`Skipped or removed
跳过或移除`),n("skip","remove")],[o(`New workspace
新工作区`),e.new_workspace]]})}async function Fd(e,n){let r=s=>I("POST",Le(e.id,"/retry/plan"),s);try{return t(Ed,{plan:await r(n)})}catch(s){if(K(s).status!==409||!n.mark_done||n.mark_unstarted)throw s;let a=await r({...n,mark_unstarted:!0}).then(nl,()=>"");if(!a)throw s;return t(v,{tone:"warn",children:o(`These steps never ran: {steps}. To run them, retry each called run, where you can mark the failed step as done, and then retry this run. To pass them without running, select the option above.
以下步骤从未运行：{steps}。若要运行它们，请先重试各个被调用的运行（可在其中将失败的步骤标记为完成），再重试本次运行。若要直接跳过，请勾选上方的选项。`,{steps:a})})}}function Od({run:{tasks:e=[],cancelling:n}}){let r=["failed","cancelled","upstream_failed"].flatMap(a=>e.filter(l=>l.state===a&&l.wait_driver!=="approval"));if(r.length===0)return null;let s=o(`Mark as done, if you have done the work by hand
将已手动处理的任务标记为完成`);return t("div",{class:"field",role:"group","aria-label":s,children:[s,t("div",{class:"spaced",children:[r.slice(0,mn).map(({name:a,shards:l,state:i})=>t(Ne,{name:"done",value:a,label:l<=1?a:i==="failed"&&!n?o(`{task} (its failed shards)
{task}（失败的分片）`,{task:a}):o(`{task} (all {n} shards; with max_failures, only those that started)
{task}（全部 {n} 个分片；设置了 max_failures 时仅限已启动的分片）`,{task:a,n:l})},a)),r.length>mn&&o(`and {n} more
另有 {n} 项`,{n:r.length-mn})]}),r.some(a=>a.wait_driver==="job")&&t(Ne,{name:"unstarted",label:o(`In the called runs, also pass the steps that never ran
同时跳过被调用运行中从未运行的步骤`)})]})}var ol=e=>t("p",{children:o(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function rl({run:e}){if(!e.current_version)return null;let n=xt(e)?o(`Continue with the current version
用当前版本继续`):o(`Retry with the current version
用当前版本重试`),r={from:String(e.version),to:String(e.current_version),action:n};return t(v,{tone:"warn",children:o(`This uses version {from} of the job. To use version {to}, choose “{action}” instead.
此操作使用作业的版本 {from}。如需使用版本 {to}，请改选“{action}”。`,r)})}function Dr(e,n){let r=Ls(e)&&(!n||!!e.current_version),s=e.tasks?.filter(({state:m})=>m==="succeeded")??[],a=m=>({update:n,from_tasks:[Z(m,"from")].filter(Boolean),mark_done:m.has("done")?m.getAll("done"):void 0,mark_unstarted:m.has("done")&&m.has("unstarted")||void 0}),l=m=>Fd(e,a(m)),i=m=>I("POST",Le(e.id,"/retry"),a(m));return{verb:n?o(`Retry with the current version
用当前版本重试`):o(`Retry
重试`),icon:"retry",body:t(g,{children:[n?ol(e):t(Ns,{}),!n&&t(rl,{run:e}),s.length>0&&t(ne,{name:"from",label:o(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",o(`(none)
（无）`)],...s.map(({name:m})=>[m,m])]}),t(Od,{run:e}),t(Wt,{dryRun:l})]}),targets:r?[{...In(e,""),perform:i}]:[]}}var sl=e=>({verb:o(`Continue with the current version
用当前版本继续`),icon:"retry",body:ol(e),targets:xt(e)&&e.current_version?[In(e,"/update")]:[]});function al(e){let n=e.tasks?.filter(a=>a.failed>0&&!a.marked_done)??[],r=async a=>{let l=Z(a,"task"),i=n.find(({name:c})=>c===l)?.items,m=tt(a,"shards").map(c=>{let u=/^\d+$/.test(c)?Number(c):i?.find(({name:d})=>d===c)?.shard;if(u===void 0)throw new fe(o(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:l,shard:c}));return u});await I("POST",Le(e.id,`/tasks/${encodeURIComponent(l)}/retry`),{shards:m})},s=n.some(a=>a.shards>1);return{verb:o(`Retry one task
重试单个任务`),icon:"retry",body:t(g,{children:[t("p",{children:o(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(rl,{run:e}),t(ne,{name:"task",label:o(`Task
任务`),options:n.map(({name:a})=>[a,a])}),s&&t(M,{name:"shards",label:o(`Shards
分片`),hint:o(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:n.length>0&&(e.tasks_total>1||s)?[{...In(e,""),perform:r}]:[]}}var Ir=5;function il(e,n,r){let s=Le(e.id,`/tasks/${encodeURIComponent(n.task)}/${r?"approve":"reject"}`);return{verb:r?o(`Approve
批准`):o(`Reject
拒绝`),icon:r?"check":"cross",dangerous:!r,body:t(g,{children:[n.wait?.message&&t("p",{children:n.wait.message}),t(M,{label:o(`Comment
备注`),name:"comment",maxLength:300})]}),targets:[{name:n.task,requires:{to:"operate",namespace:e.namespace},perform:a=>I("POST",s,{comment:Z(a,"comment"),attempt:n.attempt.number})}]}}var Jr=e=>e.items?.find(n=>n.wait);function ll({run:e}){let n=s=>s.wait?.kind==="approval",r=(e.tasks??[]).flatMap(s=>Jr(s)??[]).sort((s,a)=>Number(n(a))-Number(n(s)));return r.length===0?null:t(v,{tone:"info",children:[r.slice(0,Ir).map(s=>t("p",{class:"spaced wait",children:[t("strong",{children:s.task}),t(O,{cause:s.waiting_cause&&{...s.waiting_cause,task:void 0},text:s.waiting,job:T(e)}),me.value==="zh"&&s.wait?.message&&t("q",{children:s.wait.message}),s.wait?.run_id&&t(ee,{id:s.wait.run_id}),n(s)&&t(g,{children:[t(D,{primary:!0,action:il(e,s,!0)}),t(D,{action:il(e,s,!1)})]})]},s.task)),r.length>Ir&&o(`and {n} more
另有 {n} 项`,{n:r.length-Ir})]})}var Mr=20;function jd({run:e}){let n=Object.entries(e.task_last_success??{});return t("span",{class:"spaced",children:[n.slice(0,Mr).map(([r,s])=>t("span",{class:"tag",children:[r,": ",s?t(C,{at:s,job:T(e)}):o(`none yet
暂无`)]},r)),n.length>Mr&&o(`and {n} more
另有 {n} 项`,{n:n.length-Mr})]})}function Dd({run:e}){let n=T(e),r=e.for??e.scheduled_at??(Li(e)&&e.not_before);return t(re,{rows:[[o(`Run
运行`),t("span",{class:"mono",children:e.id})],[o(`Version
版本`),t("a",{href:Ae(n,"source",{version:e.version}),children:e.version})],[o(`Trigger
触发方式`),A(e.trigger)],[o(`Started by
发起者`),e.started_by],[o(`Approved by
批准者`),e.approved_by?.join(", ")],[e.caller?o(`Called by
调用方`):o(`Upstream run
上游运行`),e.upstream_run_id&&t(ee,{id:e.upstream_run_id})],[o(`Due
计划时间`),r&&t(C,{at:r,job:n})],[o(`Time (run.time)
时间（run.time）`),e.run_time&&t(C,{at:e.run_time,job:n})],[o(`Previous success (run.last_success)
上次成功（run.last_success）`),e.last_success&&t(C,{at:e.last_success,job:n})],[o(`Previous success of each task (run.task_last_success)
各任务的上次成功（run.task_last_success）`),e.task_last_success&&t(jd,{run:e})],[o(`Started
开始时间`),t(C,{at:e.started_at,job:n})],[o(`Duration
耗时`),t(Ln,{from:e.started_at,to:e.ended_at})],[o(`Tasks finished
已结束任务`),e.tasks_total>1&&`${N(e.tasks_done)} / ${N(e.tasks_total)}`],[o(`Workspace
工作区`),e.workspace_node&&t(ct,{names:[e.workspace_node]})],[o(`Parameters
参数`),e.params&&t(We,{of:e.params})],[o(`Archived
已归档`),e.archived&&o(`The run can be read, but not retried.
此运行可以查看，但无法重试。`)]]})}function Id({run:e}){let n=Le(e.id,"/why",{lang:me.value}),r=k(n,{on:["run"],run:e.id,every:xt(e)?2e3:void 0}).data;if(!r?.cause||xt(e)&&e.tasks?.some(l=>l.name===r.cause?.task&&Jr(l)))return null;let s=e.state==="succeeded"&&r.cause.kind!=="slow",a=me.value==="zh"&&!r.untranslated?.some(({cause:l})=>l.text===r.cause?.text);return t(v,{tone:Ee(e.state).tone==="good"||e.delayed_until?"info":"warn",children:t("details",{children:[t("summary",{children:t(O,{cause:a?void 0:r.cause,text:r.cause.text,job:T(e),frame:s?vs:void 0})}),t(Vt,{why:r,job:T(e)})]})})}function Jd({run:e}){let n=e.tasks?.filter(r=>r.marked_done)??[];return n.length===0?null:t(v,{tone:"info",children:n.map(({name:r,marked_done:s})=>t("p",{class:"spaced",children:[t("strong",{children:r}),t("span",{children:s?.by?o(`Marked as done by {name}
由 {name} 标记为完成`,{name:Se(s.by)}):o(`Marked as done
标记为完成`)}),t(C,{at:s?.at,job:T(e)})]},r))})}function Md({run:e}){let n=st(()=>Mi(e),[e]),r=Ki(n),s=w("view")==="graph"?"graph":"attempts",a=[["attempts",o(`Attempts
尝试`)],["graph",o(`Graph
依赖图`)]],l=e.tasks_total>1&&t(_e,{label:o(`Tasks
任务`),value:s,options:a,onChange:i=>G(E({view:i}))});return t(g,{children:[t(Dd,{run:e}),e.late_result&&t(v,{tone:e.late_result.counted?"info":"warn",children:o(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),t(Jd,{run:e}),t(Id,{run:e}),t(ll,{run:e}),t(R,{title:o(`Tasks
任务`),actions:l,class:"attempts",children:s==="graph"?t(uo,{tasks:e.tasks?.map(yr)??[],shape:`${e.id} ${e.version}`,linkOf:({name:i})=>E({task:i,shard:null,attempt:null})}):t(el,{run:e,tries:n,shown:r})}),t(Zi,{run:e,shown:r})]})}function Bd({id:e}){let n=k(Le(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&xt(s)&&!s.delayed_until?700:void 0})),r=n.data;return t(F,{title:r?o(`Run of {job}
{job} 的运行`,{job:X(T(r))}):o(`Run {id}
运行 {id}`,{id:e}),heading:r&&t(g,{children:[t(Ge,{id:T(r)})," ",t("span",{class:"muted",children:"/"})," ",o(`Run
运行`)]}),fill:!0,zone:W(r&&T(r)),aside:r&&t(Sr,{run:r}),actions:r&&!r.archived&&t(g,{children:[t(D,{primary:!0,action:Dr(r,!1),shortcut:"r"}),t(D,{action:Dr(r,!0)}),t(D,{action:al(r)}),t(D,{action:sl(r)}),t(D,{action:Mn([r])})]}),children:[t(z,{of:n,children:s=>t(Md,{run:s},me.value)}),n.error?.status===404&&t("p",{children:[o(`A skipped time has no run, and an old run may no longer be kept. The ledger may still show the outcome.
跳过的时间没有运行，较早的运行也可能已不再保留。台账中可能仍有其结果。`)," ",t("a",{href:"/ui/ledger",children:o(`Ledger
台账`)})]})]})}var cl=({job:e},n)=>Ae(T(e),"trends",{range:w("range"),task:n}),zd=()=>[{title:o(`Task
任务`),share:18,cell:e=>t("a",{href:cl(e,e.task),title:e.task,children:e.task})},{title:o(`Difference
变化`),width:230,sorted:"descending",cell:({change:e})=>t(rn,{of:e})},{title:o(`Job
作业`),cell:e=>t("a",{class:"name trend-job",href:cl(e),title:T(e.job),children:t(Ue,{id:T(e.job)})})},{title:o(`At first
最初耗时`),width:100,show:"minor",cell:({change:e})=>t(rt,{of:e.before})},{title:o(`Usually
通常耗时`),width:100,show:"minor",cell:({change:e})=>t(rt,{of:e.usual})}];function qd({report:e}){let{tasks:n,total:r,skipped_jobs:s}=e,a=[s&&o(`{n} job was not examined in time. Filter to include it.|{n} jobs were not examined in time. Filter to include them.
有 {n} 个作业未能在时限内检查。请缩小筛选范围。`,{n:s}),e.more_tasks&&o(`A job has so many tasks that some were not examined.
某个作业的任务过多，部分任务未检查。`),r>n.length&&o(`These are the largest {n} of {total} slowdowns. Filter to see the others.
共有 {total} 个任务变慢，这里是变慢最多的 {n} 个。筛选后可查看其余任务。`,{n:n.length,total:r})].filter(Boolean);return a.length>0?t(v,{tone:"warn",children:a.join(" ")}):null}function Wd(){let e=P("/v1/slowdowns",{...Ce(),...ho(W())}),n=k(e,{every:5*Tn}),r=n.data;return t(F,{title:o(`Trends
趋势`),aside:t("span",{class:"muted",children:o(`Tasks that have become slower
变慢的任务`)}),fill:!0,children:[t(de,{children:[t(He,{}),t(go,{})]}),t(be,{of:n}),t(ce,{of:r}),r&&t(qd,{report:r}),(r??!n.error)&&t(J,{main:!0,label:o(`Tasks that have become slower
变慢的任务`),columns:zd(),rows:r?.tasks,outdated:n.of!==e,keyOf:({job:s,task:a})=>`${T(s)} ${a}`,empty:o(`No task of {n} job has become slower.|No task of {n} jobs has become slower.
{n} 个作业中没有任务变慢。`,{n:r?.jobs??0})}),t(po,{})]})}var Br=["waiting","running"];function Vd(){let e=Br.filter(n=>n===w("state"));return t(F,{title:o(`Current tasks
当前任务`),fill:!0,children:[t(de,{children:[t(He,{}),t(Fe,{name:"state",label:o(`State
状态`),all:o(`Any state
所有状态`),words:Br})]}),t(Bs,{main:!0,answer:Is({...Ce(),limit:Js}),states:e.length>0?e:Br})]})}export{ec as Apply,nc as Audit,cc as Autoscale,pc as Cron,wc as Events,Sc as Executors,Ac as Failures,Qc as Form,Dm as Job,Qm as Ledger,md as Node,sd as Nodes,ud as Pools,Fl as Receivers,Bd as Run,Xm as Runs,gl as Secrets,Jl as Silences,Wd as Slowdowns,Vd as Tasks,Pl as Tokens};
